// A screen as the hash of the address. All that is needed to see it again is there: the
// place, the whole course, how much of it is taken, and what it is compared with.

// emptyState is a screen without anything chosen.
export function emptyState(screen) {
  return { screen, place: {}, steps: [], trace: [], outcomes: [], at: 0, watch: [], blanks: [], change: {}, cluster: { settings: {} } };
}

const screens = ['start', 'play', 'run', 'worlds', 'cluster', 'lesson'];

// addressOf is the hash of a screen.
export function addressOf(state) {
  const q = new URLSearchParams();
  const put = (key, value) => {
    if (value) q.append(key, value);
  };
  if (state.screen === 'run' || state.screen === 'worlds') {
    putPlace(put, state.place);
    state.steps.forEach((step) => q.append('do', step));
    if (state.screen === 'worlds' ? !state.findsStep : state.at !== state.steps.length) q.append('at', state.at);
    put('outcomes', state.outcomes.join('.'));
    state.watch?.forEach((text) => q.append('watch', text));
  }
  if (state.screen === 'worlds') {
    put('as', state.change.as);
    for (const [key, value] of Object.entries(state.change.set || {})) q.append(`other.${key}`, value);
  }
  if (state.screen === 'cluster') {
    put('release', state.cluster.release);
    put('survive', state.cluster.survive);
    put('file', state.cluster.file);
    for (const [key, value] of Object.entries(state.cluster.settings || {})) put(`with.${key}`, value);
  }
  if (state.screen === 'lesson') {
    put('lesson', state.lesson);
    put('page', state.page);
    putPlace(put, { set: state.place.set });
    state.blanks.forEach((value) => q.append('blank', value));
    put('yaml', state.yaml);
  }
  if (state.screen === 'lesson' && state.fork !== undefined) q.append('fork', state.fork);
  if (state.screen === 'start') put('tab', state.tab);
  if (state.challenge) put('challenge', 'on');
  if (state.screen === 'play') {
    put('example', state.example);
    putPlace(put, state.place);
    state.trace.forEach((step) => q.append('trace', step));
  }
  if (['start', 'play', 'lesson'].includes(state.screen) && state.step !== undefined) q.append('step', state.step);
  if (['start', 'play', 'lesson'].includes(state.screen)) state.steps.forEach((step) => q.append('do', step));
  const text = q.toString();
  return `#${state.screen}${text ? `?${text}` : ''}`;
}

function putPlace(put, place) {
  put('spec', place.spec);
  put('model', place.model);
  put('mode', place.mode);
  for (const [key, value] of Object.entries(place.set || {})) put(`set.${key}`, value);
  (place.without || []).forEach((name) => put('without', name));
  if (place.init) put('init', JSON.stringify(place.init));
  put('start', place.start);
  put('property', place.property);
  if (place.asked) put('asked', JSON.stringify(place.asked));
  if (place.lasso) put('lasso', JSON.stringify(place.lasso));
}

// stateOf is the screen of a hash; what cannot be read is left out.
export function stateOf(hash) {
  const [name, query] = split(hash.replace(/^#/, ''));
  const state = emptyState(screens.includes(name) ? name : 'start');
  const set = {};
  for (const [key, value] of new URLSearchParams(query)) {
    if (['spec', 'model', 'mode', 'property'].includes(key)) state.place[key] = value;
    else if (key === 'lesson') state.lesson = value;
    else if (key === 'page') state.page = /^\d+$/.test(value) ? Number(value) : 0;
    else if (key === 'example') state.example = value;
    else if (key === 'tab') state.tab = value;
    else if (key === 'challenge') state.challenge = value === 'on';
    else if (['step', 'fork'].includes(key) && /^\d+$/.test(value)) state[key] = Number(value);
    else if (key === 'do') state.steps.push(value);
    else if (key === 'blank') state.blanks.push(value);
    else if (key === 'yaml') state.yaml = value;
    else if (key === 'trace') state.trace.push(value);
    else if (key === 'outcomes') state.outcomes = value.split('.');
    else if (key === 'watch') state.watch.push(value);
    else if (key === 'without') (state.place.without ||= []).push(value);
    else if (['init', 'asked', 'lasso'].includes(key)) readJSON(state.place, key, value);
    else if (key === 'start') state.place.start = Number(value) || 0;
    else if (key.startsWith('set.')) set[key.slice(4)] = value;
    else if (key === 'as') state.change.as = value;
    else if (key.startsWith('other.')) (state.change.set ||= {})[key.slice(6)] = value;
    else if (key.startsWith('with.')) state.cluster.settings[key.slice(5)] = value;
    else if (['release', 'survive', 'file'].includes(key)) state.cluster[key] = value;
  }
  if (Object.keys(set).length) state.place.set = set;
  state.at = atOf(query, state.steps.length);
  state.findsStep = state.screen === 'worlds' && !new URLSearchParams(query).has('at');
  if ((state.screen === 'run' || state.screen === 'worlds') && !namesModel(state.place)) return emptyState('start');
  if (state.screen === 'play' && !state.example && !state.trace.length) return emptyState('start');
  return state;
}

function split(text) {
  const i = text.indexOf('?');
  return i < 0 ? [text, ''] : [text.slice(0, i), text.slice(i + 1)];
}

function atOf(query, length) {
  const at = new URLSearchParams(query).get('at');
  if (at === null || !/^\d+$/.test(at)) return length;
  return Math.min(Number(at), length);
}

function readJSON(place, key, value) {
  try {
    place[key] = JSON.parse(value);
  } catch {
    delete place[key];
  }
}

/**
 * @param {object} place
 * @returns {boolean} whether the place selects a model
 */
export function namesModel(place) {
  return Boolean(place.spec || place.model || place.mode);
}

// comparisonOf returns the screen that compares the trace of another screen. At the end of the
// trace, the comparison finds the step at which the versions diverge.
export function comparisonOf(state) {
  if (state.screen === 'worlds') return state;
  return { ...state, screen: 'worlds', findsStep: state.at === 0 || state.at === state.steps.length, at: state.at || state.steps.length };
}

/**
 * @param {{place: object, steps?: string[], outcomes?: string[], at: number}} opening the type Opening of package web
 * @returns {object} the screen "Step by step" with that trace
 */
export function runOfOpening({ place, steps = [], outcomes = [], at }) {
  return { ...emptyState('run'), place, steps, outcomes, at };
}

/**
 * @param {{place: object, steps: string[]}} opening
 * @returns {object} the screen that plays that counterexample
 */
export function playOfOpening({ place, steps }) {
  return { ...emptyState('play'), place, trace: steps };
}

// placeKey tells places apart.
export function placeKey(place) {
  const q = new URLSearchParams();
  putPlace((key, value) => {
    if (value) q.append(key, value);
  }, place);
  q.sort();
  return q.toString();
}

// withSet is a place with one constant changed.
export function withSet(place, name, value) {
  if (place.mode && name === 'mode') return { ...place, mode: value };
  const set = { ...place.set, [name]: value };
  return { ...place, set };
}

/**
 * @param {{as?: string, set?: Object<string, string>}} change the options --as and --set of mc replay
 * @returns {boolean}
 */
export function changesNothing({ as, set = {} }) {
  return !as && Object.keys(set).length === 0;
}
