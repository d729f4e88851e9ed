// What guests may choose of a dish: a size, extras. Set by the owner, a question at a time.
import { write } from "../api.js";
import { decimal, minorUnits } from "../format.js";
import { Act, html, Trouble, useAction, useState } from "../ui.js";

/** @typedef {{ name: string, price: string, gone?: boolean }} Choice
 * @typedef {{ name: string, least: number, most: number, choices: Choice[] }} Question */

/** @param {{ offer: any, reload: () => void }} props */
export function ChoicesEdit ({ offer, reload }) {
  const [questions, setQuestions] = useState (() => /** @type {Question[]} */ ((offer.options ?? []).map ((/** @type {any} */ one) => ({ name: one.name, least: one.least ?? 0, most: one.most ?? 1,
    choices: one.choices.map ((/** @type {any} */ choice) => ({ name: choice.name, price: decimal (choice.price_minor ?? 0, offer.currency), gone: choice.gone })) }))));
  const save = useAction ((options, list) => write ("PUT", `/v1/offers/${offer.id}`, { ...offer, options: list }, options));
  const change = (/** @type {number} */ at, /** @type {Partial<Question>} */ part) => setQuestions (questions.map ((one, i) => i === at ? { ...one, ...part } : one));
  const value = (/** @type {any} */ event) => event.target.value;
  const submit = async (/** @type {SubmitEvent} */ event) => {
    event.preventDefault ();
    const done = await save.run (questions.map (({ name, least, most, choices }) => ({ name, least: Number (least), most: Math.max (Number (most), Number (least), 1),
      choices: choices.map (({ name: choice, price, gone }) => ({ name: choice, price_minor: minorUnits (price, offer.currency), ...(gone && { gone }) })) })));
    if (done) reload ();
  };
  return html`<details class="options"><summary>${questions.length ? `Choices: ${questions.map (one => one.name).join (", ")}` : "Choices"}</summary>
    <form onSubmit=${submit} aria-label=${"Choices of " + offer.name}>
    ${questions.map ((one, at) => html`<fieldset><legend class="quiet">${one.name || "A new question"}</legend>
      <div class="grid"><label>Question<input required maxlength="120" placeholder="Size" value=${one.name} onInput=${(/** @type {any} */ event) => change (at, { name: value (event) })} /></label>
        <label>At least<input type="number" min="0" max="16" required value=${one.least} onInput=${(/** @type {any} */ event) => change (at, { least: value (event) })} /></label>
        <label>At most<input type="number" min="1" max="16" required value=${one.most} onInput=${(/** @type {any} */ event) => change (at, { most: value (event) })} /></label></div>
      ${one.choices.map ((choice, nth) => {
        const set = (/** @type {Partial<Choice>} */ part) => change (at, { choices: one.choices.map ((other, i) => i === nth ? { ...other, ...part } : other) });
        return html`<div class="choice"><label>Answer<input required maxlength="120" value=${choice.name} onInput=${(/** @type {any} */ event) => set ({ name: value (event) })} /></label>
          <label>Costs more, ${offer.currency}<input required inputmode="decimal" pattern="[0-9]+([.,][0-9]+)?" value=${choice.price} onInput=${(/** @type {any} */ event) => set ({ price: value (event) })} /></label>
          <label><input type="checkbox" checked=${choice.gone} onChange=${(/** @type {any} */ event) => set ({ gone: event.target.checked })} />Sold out</label>
          ${one.choices.length > 1 && html`<button type="button" class="plain" aria-label=${"Remove " + choice.name} onClick=${() => change (at, { choices: one.choices.filter ((_, i) => i !== nth) })}>Remove</button>`}</div>`;
      })}
      <div class="actions"><button type="button" class="plain" disabled=${one.choices.length >= 24} onClick=${() => change (at, { choices: [...one.choices, { name: "", price: decimal (0, offer.currency) }] })}>Add an answer</button>
        <button type="button" class="plain" onClick=${() => setQuestions (questions.filter ((_, i) => i !== at))}>Remove the question</button></div></fieldset>`)}
    <p><button type="button" class="plain" disabled=${questions.length >= 12}
      onClick=${() => setQuestions ([...questions, { name: "", least: 0, most: 1, choices: [{ name: "", price: decimal (0, offer.currency) }] }])}>Add a question</button></p>
    <${Trouble} error=${save.error} /><${Act} action=${save} type="submit" class="secondary">Save the choices</${Act}></form></details>`;
}
