// The top of the start page: one tab for each comparison, which plays as soon as it opens, and the table of modes.
import { el, sentence, show } from './dom.js';
import { addressOf, emptyState } from './address.js';
import { failingCell, modeTableOf, tabOfCell } from './modes.js';
import { theaterOf } from './theater.js';

// showcaseOf returns the section. Its open(state) shows the tab and the steps that an address names.
export function showcaseOf(app, tabs) {
  const root = el('section', { class: 'showcase', 'aria-labelledby': 'heading-showcase' });
  let theater = null;
  let wanted = null; // the state that was opened last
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
    const { place, steps } = tab.film;
    const more = tab.lesson
      ? el('a', { href: addressOf({ ...emptyState('lesson'), lesson: tab.lesson }) }, `Take the ${tab.lesson.toUpperCase()} lesson`)
      : el('a', { href: addressOf({ ...emptyState('run'), place, steps, at: steps.length }) }, 'Open this trace in the explorer');
    theater = theaterOf(app, tab.film, { ...tab, page: { ...emptyState('start'), tab: tab.name } });
    frame(tab, theater.root, el('p', { class: 'dim source' }, "mc's model of Kafka computes every picture. ", more, '.'));
    theater.open(state);
  }
  function stop() {
    theater?.stop();
    theater = wanted = null;
  }
  return {
    root,
    stop,
    async open(state) {
      stop();
      wanted = state;
      if (!failingCell(app.table, state.tab)) return play(tabs.find((t) => t.name === state.tab) || tabs[0], state);
      frame({ name: state.tab, title: 'Loading the counterexample …' });
      try {
        const tab = await tabOfCell(app, state.tab);
        if (wanted === state) play(tab, state);
      } catch (e) {
        if (wanted === state) frame({ title: 'The counterexample cannot be played' }, el('p', { class: 'error', 'data-error': true }, sentence(e.message)));
      }
      if (wanted === state) window.scrollTo(0, 0);
    },
    key: (e) => theater?.key(e),
  };
}
