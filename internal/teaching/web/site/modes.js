// The start page's table of modes against faults. A cell that fails links to its counterexample.
import { counted, el } from './dom.js';
import { addressOf, emptyState } from './address.js';

// modeTableOf returns one table for the guarantees that share their verdicts, and marks the result that current names.
export function modeTableOf({ cells, notes }, current) {
  const rows = [...new Set(cells.map((c) => c.faults))].map((faults) => cells.filter((c) => c.faults === faults));
  const footnotes = (i) => [...new Set(cells.map((c) => c.results[i].note).filter(Boolean))].map((note) => el('p', { class: 'dim source' }, `* ${note}`));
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
  const verdicts = cells[0].results.map((_, i) => String(cells.map((c) => c.results[i].verdict)));
  const repeated = verdicts.map((_, i) => i).filter((i) => i > 0 && verdicts[i] === verdicts[0]);
  const tables = cells[0].results.map((r, i) => el('div', {}, table(r, i), footnotes(i)));
  const others = el(
    'details',
    { open: repeated.some((i) => cells.some((c) => c.results[i].name === current)) },
    el('summary', {}, `The verdicts are the same for ${counted(repeated.length, 'other guarantee')}`),
    repeated.map((i) => tables[i]),
  );
  return el(
    'section',
    { class: 'modes', 'data-modes': true },
    el('h2', {}, 'Which mode survives which faults?'),
    el('p', {}, rows[0].map((c) => [el('strong', {}, c.mode), `: ${c.summary}. `])),
    el('p', {}, "A crash keeps a broker's unflushed records; a power failure loses them."),
    el('div', {}, tables.filter((_, i) => !repeated.includes(i))),
    repeated.length > 0 && others,
    el('p', { class: 'dim source' }, `These are the stored results of mc compare. ${notes.join(' ')}`),
  );
}

// failingCell returns the title, the place and the steps of the counterexample with the given name, if there is one.
export function failingCell(table, name) {
  const results = (table?.cells || []).flatMap((cell) => cell.results.map((r) => ({ ...r, place: { ...(r.place ?? cell.place), property: r.property } })));
  return results.find((r) => r.name === name && r.steps);
}
