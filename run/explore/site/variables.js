// The state of a TLA+ module: one row per variable, with what the last step changed.
import { el } from './dom.js';

// variablesOf tabulates the variables after an event.
export function variablesOf(event) {
  const columns = event.name ? ['Variable', 'Value', 'Change in this step'] : ['Variable', 'Value'];
  const variables = (event.view.lanes || []).flatMap((lane) => lane.fields || []);
  return el(
    'table',
    { class: 'variables' },
    el('thead', {}, el('tr', {}, columns.map((text) => el('th', { scope: 'col' }, text)))),
    el('tbody', {}, variables.map((v) => variableRow(v, event))),
  );
}

function variableRow({ name, value }, event) {
  // A change names a variable or a part of one, such as log[b1] or state.term.
  const changes = (event.changes || []).filter((c) => c.field.split(/[[.]/)[0] === name);
  const change = (c) => el('div', {}, c.field !== name && `${c.field}: `, `${c.before || 'none'} → ${c.after || 'none'}`);
  return el(
    'tr',
    { 'data-variable': name, 'data-hit': changes.length > 0 },
    el('th', { scope: 'row' }, name),
    el('td', {}, value),
    event.name && el('td', {}, changes.map(change)),
  );
}
