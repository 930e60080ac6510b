// The start page's table of modes against faults. A cell that fails links to its counterexample.
import { counted, el } from './dom.js';
import { addressOf, emptyState } from './address.js';

// modeTableOf returns one table for each guarantee, and marks the result that current names.
export function modeTableOf({ cells, notes }, current) {
  const rows = [...new Set(cells.map((c) => c.faults))].map((faults) => cells.filter((c) => c.faults === faults));
  const footnotes = new Set(cells.flatMap((c) => c.results).filter((r) => r.note).map((r) => `* ${r.note}`));
  const link = (r) =>
    el('a', { href: addressOf({ ...emptyState('start'), tab: r.name }), 'data-result': r.name, 'aria-current': r.name === current ? 'page' : null }, `▶ fails in ${counted(r.steps.length, 'step')}`);
  const result = (r) => el('td', { class: r.verdict }, r.steps ? link(r) : r.verdict);
  const table = ({ guarantee }, i) =>
    el(
      'table',
      {},
      el('caption', {}, guarantee),
      el('thead', {}, el('tr', {}, ['Faults', ...rows[0].map((c) => c.mode)].map((text) => el('th', { scope: 'col' }, text)))),
      el('tbody', {}, rows.map((row) => el('tr', {}, el('th', { scope: 'row' }, row[0].faults, row[0].results[i].note && '\u00a0*'), row.map((c) => result(c.results[i]))))),
    );
  return el(
    'section',
    { class: 'modes', 'data-modes': true },
    el('h2', {}, 'Which mode survives which faults?'),
    el('p', {}, rows[0].map((c) => [el('strong', {}, c.mode), `: ${c.summary}. `])),
    el('p', {}, "A crash keeps a broker's unflushed records; a power failure loses them."),
    el('div', {}, cells[0].results.map(table)),
    [...footnotes, `These are the stored results of mc compare. ${notes.join(' ')}`].map((text) => el('p', { class: 'dim source' }, text)),
  );
}

// failingCell returns the title, the place and the steps of the counterexample with the given name, if there is one.
export function failingCell(table, name) {
  const results = (table?.cells || []).flatMap((cell) => cell.results.map((r) => ({ ...r, place: { ...cell.place, property: r.property } })));
  return results.find((r) => r.name === name && r.steps);
}
