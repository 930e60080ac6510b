// Which screen is shown: the one that the address names.
import { action, announce, el, show } from './dom.js';
import { addressOf, comparisonOf, emptyState, namesModel, placeKey, playOfOpening, runOfOpening, stateOf } from './address.js';
import { openCarrier } from './carrier.js';
import { startScreen } from './start.js';
import { exampleScreen } from './example.js';
import { runScreen } from './run.js';
import { worldsScreen } from './worlds.js';
import { clusterScreen } from './cluster.js';
import { lessonScreen } from './lesson.js';

const makers = { start: startScreen, play: exampleScreen, run: runScreen, worlds: worldsScreen, cluster: clusterScreen, lesson: lessonScreen };

// begin shows the first screen.
export async function begin() {
  const main = document.getElementById('screen');
  main.querySelector('[data-start-advice]').remove();
  theme(localStorageOr(''));
  const app = { carrier: await openCarrier(), state: emptyState('start'), home: null, kept: {}, go, ask, busy };
  app.redrawBar = () => bar(app);
  let shown = null;
  let waits = 0;

  function busy(on) {
    waits += on ? 1 : -1;
    document.body.toggleAttribute('data-busy', waits > 0);
  }
  // ask asks what the screen needs; searches ask the carrier themselves.
  async function ask(question) {
    busy(true);
    try {
      return await app.carrier.ask(question);
    } finally {
      busy(false);
    }
  }
  // go shows a state, as a new entry of the browser's history or in the place of the last.
  function go(state, replace) {
    const address = addressOf(state);
    if (address !== location.hash) history[replace ? 'replaceState' : 'pushState'](null, '', address);
    route();
  }
  function route() {
    app.state = stateOf(location.hash);
    const name = app.state.screen;
    const changed = !shown || shown.name !== name;
    if (changed) {
      if (shown) shown.leave();
      shown = makers[name](app);
      shown.name = name;
      main.replaceChildren(shown.root);
      document.body.dataset.screen = name;
    }
    bar(app);
    shown.update(app.state);
    document.title = `${shown.title || 'explore'} · mc`;
    if (changed) window.scrollTo(0, 0);
  }
  window.addEventListener('popstate', route);
  document.querySelector('.skip').addEventListener('click', (e) => {
    e.preventDefault(); // Following the link would replace the screen in the address.
    main.focus();
  });
  document.addEventListener('keydown', (e) => shown && shown.key && !typing(e.target) && shown.key(e));
  app.home = { specs: [], models: [], formats: [], cluster: false, pending: true };
  const needsCatalog = (screen) => ['start', 'cluster'].includes(screen);
  const early = !needsCatalog(stateOf(location.hash).screen);
  if (early) route();
  else busy(true);
  try {
    [app.home, app.tabs, app.table] = await Promise.all(['home', 'start', 'table'].map((op) => app.carrier.ask({ op })));
  } catch (e) {
    const error = el('p', { class: 'error', 'data-error': true }, e.message);
    if (!early) main.replaceChildren(error);
    else if (shown.name === 'start') main.append(error);
    return;
  } finally {
    if (!early) busy(false);
  }
  if (early && !needsCatalog(shown.name)) {
    bar(app);
    shown.home?.();
    return;
  }
  shown?.leave(); // It was drawn without the catalog.
  shown = null;
  const open = app.home.open;
  if (open && !location.hash) history.replaceState(null, '', addressOf(open.plays ? playOfOpening(open) : runOfOpening(open)));
  route();
}

// typing reports whether a key belongs to a field.
function typing(target) {
  return target.matches('input:not([type=checkbox], [type=range]), select, textarea');
}

// bar is the head of the page: the screens, and light or dark.
function bar(app) {
  const { state } = app;
  const here = (name) => (state.screen === name ? 'page' : null);
  const has = state.screen !== 'play' && namesModel(state.place);
  if (has) app.kept.run = state;
  if (state.screen === 'lesson') app.kept.lesson = state;
  const kept = app.kept.run || (app.home.open && runOfOpening(app.home.open));
  const setting = kept && app.kept.settings?.get(placeKey(kept.place)); // undefined while it loads
  const link = (name, text, to) => to && el('a', { href: addressOf(to), 'data-link': name, 'aria-current': here(name) }, text);
  const top = document.getElementById('top');
  show(
    top,
    [
      el('a', { class: 'brand', href: addressOf(emptyState('start')) }, 'mc explore'),
      el(
        'nav',
        { 'aria-label': 'Screens' },
        link('start', 'Home', emptyState('start')),
        link('lesson', 'Lesson', app.kept.lesson),
        link('run', 'Step by step', kept && { ...kept, screen: 'run' }),
        link('worlds', 'Compare versions', kept && !setting?.module && setting?.constants.length !== 0 && comparisonOf(kept)),
        link(
          'cluster',
          'My cluster',
          app.home.cluster &&
            !(has && setting?.module) &&
            (state.screen === 'cluster' ? state : app.kept.cluster || emptyState('cluster')),
        ),
      ),
      action(
        'theme',
        { onclick: () => theme(next()), title: 'Switch between the light and dark themes' },
        next() === 'light' ? 'Light' : 'Dark',
      ),
    ],
  );
  if (state.screen === 'cluster') app.kept.cluster = state;
}

function next() {
  const dark = document.documentElement.dataset.theme
    ? document.documentElement.dataset.theme === 'dark'
    : matchMedia('(prefers-color-scheme: dark)').matches;
  return dark ? 'light' : 'dark';
}

// theme sets light or dark, and remembers it where the browser lets the page.
function theme(name) {
  if (!name) return;
  document.documentElement.dataset.theme = name;
  const button = document.querySelector('[data-action="theme"]');
  if (button) button.textContent = name === 'dark' ? 'Light' : 'Dark';
  announce('');
  try {
    localStorage.setItem('mc-theme', name);
  } catch {
    // a page from disk may have no storage
  }
}

function localStorageOr(otherwise) {
  try {
    return localStorage.getItem('mc-theme') || otherwise;
  } catch {
    return otherwise;
  }
}

begin();
