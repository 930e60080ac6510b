// The top of the start page: one tab for each comparison, which plays as soon as it opens, and the table of modes.
import { el, prose, show } from './dom.js';
import { addressOf, emptyState } from './address.js';
import { exampleOf } from './example.js';
import { basicsLink } from './lesson.js';
import { failingCell, modeTableOf } from './modes.js';
import { theaterOf } from './theater.js';

// showcaseOf returns the section. Its open(state) shows the tab and the steps that an address names.
export function showcaseOf(app, tabs) {
  const root = el('section', { class: 'showcase', 'aria-labelledby': 'heading-showcase' });
  let player = null;
  const link = (tab, current) =>
    el(
      'a',
      { href: addressOf({ ...emptyState('start'), tab: tab.name }), 'data-tab': tab.name, 'aria-current': tab === current ? 'page' : null },
      tab.label,
    );
  const frame = (tab, ...content) =>
    show(root, [
      el('header', {}, el('h1', { id: 'heading-showcase' }, tab.title), el('nav', { class: 'tabs', 'aria-label': 'Examples' }, tabs.map((t) => link(t, tab)))),
      content,
      app.table?.cells && modeTableOf(app.table, tab.name),
    ]);
  function play(tab, state) {
    const more = el('a', { href: addressOf({ ...emptyState('lesson'), lesson: tab.lesson }) }, `Take the ${tab.lesson.toUpperCase()} lesson`);
    player = theaterOf(app, tab.film, { ...tab, page: { ...emptyState('start'), tab: tab.name } });
    const note = tab.note && el('details', { class: 'dim source' }, el('summary', {}, 'What this example assumes'), el('p', { 'data-tab-note': true }, prose(tab.note)));
    frame(tab, player.root, el('p', { class: 'dim source' }, "mc's model of Kafka computes every picture. ", more, '. ', basicsLink()), note);
    player.open(state);
  }
  function stop() {
    player?.stop();
    player = null;
  }
  return {
    root,
    stop,
    open(state) {
      stop();
      const cell = failingCell(app.table, state.tab);
      if (!cell) return play(tabs.find((t) => t.name === state.tab) || tabs[0], state);
      player = exampleOf(app, { place: cell.place, steps: cell.steps }, state);
      frame(cell, player.root);
      window.scrollTo(0, 0);
    },
    key: (e) => player?.key(e),
  };
}
