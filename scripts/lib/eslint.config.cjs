// The rules for all JavaScript and TypeScript. CommonJS, so that NODE_PATH finds the packages in the build folder.
const js = require ("@eslint/js");
const globals = require ("globals");
const typescript = require ("typescript-eslint");

const site = "router/gateway/site/src/**";
const unused = ["error", { argsIgnorePattern: "^_", varsIgnorePattern: "^_" }];

const shown = "JSXAttribute[name.name=/^(alt|aria-label|empty|help|hint|label|submit|subtitle|text|title)$/]";
const braces = `:matches(JSXElement, JSXFragment, ${shown}) > JSXExpressionContainer`;
const choice = `${braces} > :matches(ConditionalExpression, LogicalExpression)`;
const holder = `:matches(${shown}, ${braces}, ${choice}, [callee.name=/^(toast|InputError)$/])`;
const untranslated = [
  "JSXText[value=/[a-z]{2}/]:not([value=/^\\s*maitred\\s*$/])",
  `${holder} > Literal[raw=/^["'].*[a-z]{2}/]`,
  `${holder} > TemplateLiteral > TemplateElement[value.raw=/[a-z]{2}/]`,
].map (selector => ({ selector, message: "Pass this text through t()." }));
const translatedEarly = {
  selector: "CallExpression[callee.name='t']:not(:function *)",
  message: "Call t() inside a function: the language can change after the module is loaded.",
};

module.exports = [
  js.configs.recommended,
  { rules: { eqeqeq: "error", "no-var": "error", "prefer-const": "error", "no-unused-vars": unused } },
  { files: [site, "test/cluster/site/**"], languageOptions: { globals: globals.browser } },
  {
    files: [site],
    ignores: ["router/gateway/site/src/{admin,help}/**"],
    rules: { "no-restricted-syntax": ["error", ...untranslated, translatedEarly] },
  },
  { ignores: [site], languageOptions: { globals: globals.node } },
  { files: ["**/*.jsx"], languageOptions: { parserOptions: { ecmaFeatures: { jsx: true } } } },
  ...typescript.config ({
    files: ["**/*.{ts,mts,cts,tsx}"],
    extends: typescript.configs.recommended,
    rules: { "@typescript-eslint/no-unused-vars": unused },
  }),
];
