// The top of the start page: one tab for each comparison, which plays as soon as it opens.
import { el, show } from './dom.js';
import { addressOf, emptyState } from './address.js';
import { prefersStill } from './player.js';
import { theaterOf } from './theater.js';

// showcaseOf returns the section. Its open(state) shows the tab and the step that an address names.
export function showcaseOf(app, tabs) {
  const root = el('section', { class: 'showcase', 'aria-labelledby': 'heading-showcase' });
  let theater = null;
  const link = (tab, current) =>
    el(
      'a',
      { href: addressOf({ ...emptyState('start'), tab: tab.name }), 'data-tab': tab.name, 'aria-current': tab === current ? 'page' : null },
      tab.label,
    );
  return {
    root,
    open(state) {
      const tab = tabs.find((t) => t.name === state.tab) || tabs[0];
      const lesson = addressOf({ ...emptyState('lesson'), lesson: tab.name });
      theater?.stop();
      let opened = false;
      // The address follows the reader, but not the example while it plays by itself.
      const located = (step, steps) => {
        const position = theater.forked || !theater.player.playing ? { step, steps } : {};
        if (opened) history.replaceState(null, '', addressOf({ ...emptyState('start'), tab: tab.name, ...position }));
      };
      theater = theaterOf(app, tab.film, { ...tab, located });
      show(root, [
        el('header', {}, el('h1', { id: 'heading-showcase' }, tab.title), el('nav', { class: 'tabs', 'aria-label': 'Examples' }, tabs.map((t) => link(t, tab)))),
        theater.root,
        el('p', { class: 'dim source' }, "mc's model of Kafka computes every picture. ", el('a', { href: lesson }, `Take the ${tab.label} lesson`), '.'),
      ]);
      theater.show(Math.min(state.step ?? 0, tab.film.sides[0].frames.length - 1));
      opened = true;
      const shared = tab.film.steps.slice(0, state.step ?? 0);
      if (state.steps.length) theater.follow([...shared, ...state.steps], shared.length);
      else if (state.step === undefined && !prefersStill()) theater.player.play(true);
    },
    key(e) {
      if (root.getBoundingClientRect().bottom > innerHeight / 2) theater?.player.key(e);
    },
    stop: () => theater?.stop(),
  };
}
