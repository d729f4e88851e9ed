// The rules for all JavaScript and TypeScript. CommonJS, so that NODE_PATH finds the packages in the build folder.
const js = require ("@eslint/js");
const globals = require ("globals");
const typescript = require ("typescript-eslint");

const site = "router/gateway/site/src/**";
const unused = ["error", { argsIgnorePattern: "^_", varsIgnorePattern: "^_" }];

module.exports = [
  js.configs.recommended,
  { rules: { eqeqeq: "error", "no-var": "error", "prefer-const": "error", "no-unused-vars": unused } },
  { files: [site, "test/cluster/site/**"], languageOptions: { globals: globals.browser } },
  { ignores: [site], languageOptions: { globals: globals.node } },
  { files: ["**/*.jsx"], languageOptions: { parserOptions: { ecmaFeatures: { jsx: true } } } },
  ...typescript.config ({
    files: ["**/*.{ts,mts,cts,tsx}"],
    extends: typescript.configs.recommended,
    rules: { "@typescript-eslint/no-unused-vars": unused },
  }),
];
