// The screen "Compare versions". It plays a trace on two versions, and explains their differences.
import { action, chip, counted, el, sentence, show } from './dom.js';
import { changesNothing, placeKey } from './address.js';
import { remainingLink } from './explanation.js';
import { fieldLabel } from './labels.js';
import { marksOf } from './story.js';
import { behindOf } from './behind.js';
import { theaterOf } from './theater.js';

// worldsScreen is the screen of two worlds.
export function worldsScreen(app) {
  const s = { app, state: app.state, setting: null, answer: null, asked: '', turn: 0, unchecked: new Map(), title: 'Compare versions' };
  app.kept.settings ||= new Map();
  s.head = el('header', { class: 'head' });
  s.note = el('div', { class: 'alerts' });
  s.rules = el('section', { class: 'card behind', 'aria-labelledby': 'heading-behind' });
  s.stage = el('div');
  s.account = el('div', { class: 'card sentence', 'data-sentence': true });
  s.differ = el('section', { class: 'card differ', 'aria-labelledby': 'heading-differ' });
  s.narration = el('div', { class: 'sides' });
  s.all = el('section', { class: 'card', 'aria-labelledby': 'heading-all' });
  const summary = el('div', { class: 'sides comparison-summary' }, s.account, s.differ);
  s.root = el('div', { class: 'two' }, s.head, s.note, s.stage, summary, s.narration, s.rules, s.all);
  return {
    root: s.root,
    get title() {
      return s.title;
    },
    update(state) {
      updateWorlds(s, state);
    },
    leave() {
      s.turn++;
      s.theater?.stop();
    },
    key: (e) => s.theater?.key(e),
  };
}

async function updateWorlds(s, state) {
  const turn = ++s.turn;
  const asked = JSON.stringify([placeKey(state.place), state.steps, state.change]);
  if (s.asked !== asked) s.theater?.stop();
  s.root.toggleAttribute('data-stale', s.asked !== asked);
  s.state = state;
  s.app.busy(true); // until it is drawn
  try {
    const key = placeKey(state.place);
    s.setting = s.app.kept.settings.get(key) || (await s.app.ask({ op: 'place', brief: true, place: state.place }));
    s.app.kept.settings.set(key, s.setting);
    if (turn !== s.turn) return;
    if (s.asked !== asked && changesNothing(state.change)) {
      const change = await s.app.ask({ op: 'fix', place: state.place, steps: state.steps });
      if (turn !== s.turn) return;
      if (!changesNothing(change)) {
        s.app.go({ ...state, change }, true);
        return;
      }
    }
    if (s.asked !== asked) {
      const answer = await s.app.ask({ op: 'worlds', place: state.place, steps: state.steps, change: state.change });
      if (turn !== s.turn) return;
      Object.assign(s, { answer, asked });
      stageComparison(s);
    }
    if (state.findsStep) s.app.go({ ...state, findsStep: false, at: s.answer.parting >= 0 ? s.answer.parting : state.at }, true);
    else drawWorlds(s);
  } catch (e) {
    if (turn !== s.turn) return;
    Object.assign(s, { asked: '', answer: null });
    if (s.setting) show(s.rules, behindOf(s), '#heading-behind');
    for (const part of [s.stage, s.account, s.differ, s.narration, s.all]) show(part, []); // They describe another address.
    show(s.note, [
      el(
        'div',
        { class: 'alert bad', role: 'alert' },
        el('p', { 'data-error': true }, e.message),
        action('back', { onclick: () => history.back() }, 'Go back'),
      ),
    ]);
  } finally {
    if (turn === s.turn) s.root.removeAttribute('data-stale');
    s.app.busy(false);
  }
}

// stageComparison gives the answer to a new player, whose position the address then follows.
function stageComparison(s) {
  const { answer, setting } = s;
  const frame = (event, at) => {
    const title = at === 0 ? 'initial state' : event.title || 'this version cannot take the step';
    return { title, picture: event.picture, note: event.extra && [...event.extra, sentence(title)].join(' ') };
  };
  const sides = [answer.left, answer.right].map((events, i) => ({ title: answer.labels[i], subtitle: decidingConstants(answer, i), frames: events.map(frame) }));
  const judgedAt = answer.judged < answer.left.length - 1 ? `in step ${answer.judged}` : 'at the end';
  const outcomes = answer.ends.map((end, i) => outcomeOf(end, setting, i && answer.verdict, judgedAt));
  const located = (at) => {
    s.drawn = at;
    if (at !== s.state.at) s.app.go({ ...s.state, at }, true);
  };
  s.theater?.stop();
  s.theater = theaterOf(s.app, { steps: s.state.steps, sides, marks: answer.marks }, { locked: true, outcomes, located });
  s.drawn = null;
  s.stage.dataset.replayVerdict = answer.verdict || '';
  show(s.stage, [s.theater.root]);
  show(s.account, [answer.paragraphs.map((text) => el('p', {}, text)), (answer.notices || []).map((text) => el('p', { class: 'dim' }, sentence(text)))]);
  show(s.head, headOfWorlds(s));
  show(s.rules, behindOf(s), '#heading-behind');
}

/**
 * decidingConstants lists the values on one side that cause the divergence, unless the name of that side has them.
 * @param {object} answer
 * @param {number} side
 * @returns {string}
 */
function decidingConstants({ switches, change, names, labels }, side) {
  const namesItsConstants = labels[side] === names[side];
  const implied = switches.filter((d) => !(namesItsConstants && d.name in (change.set || {})));
  return implied.map((d) => `${d.name}=${side ? d.other : d.value}`).join(', ');
}

function drawWorlds(s) {
  const { answer, state } = s;
  const at = Math.min(state.at, answer.left.length - 1);
  s.title = `${answer.labels[0]} and ${answer.labels[1]}`;
  document.title = `${s.title} · mc`;
  show(s.note, []);
  if (at !== s.drawn) {
    s.theater.stop();
    s.theater.show(at);
  }
  show(s.differ, differencesOf(answer, at));
  show(s.narration, [narrationOf(answer, 0, at), narrationOf(answer, 1, at)]);
  show(s.all, tableOf(s, at));
}

function headOfWorlds(s) {
  const { answer, setting, state } = s;
  return [
    el('h1', {}, answer.title),
    el(
      'p',
      { class: 'buttons' },
      action('run', { onclick: () => s.app.go({ ...s.state, screen: 'run', change: {} }) }, 'Continue step by step'),
      answer.parting >= 0 &&
        action(
          'to-parting',
          { onclick: () => s.app.go({ ...s.state, at: answer.marked }) },
          `Go to the deciding step (step ${answer.marked})`,
        ),
      remainingLink(answer),
    ),
    changesNothing(state.change) &&
      el('p', { class: 'offer', 'data-fix': 'none' }, 'Both sides show the same version, because mc knows no constants that fix this trace. Choose a version or a constant below.'),
    state.steps.length === 0 &&
      el(
        'p',
        { class: 'offer' },
        'The trace is empty. Take some steps on the "Step by step" screen',
        setting.steps && [
          ', or ',
          action(
            'schedule',
            { onclick: () => s.app.go({ ...state, steps: setting.steps, at: setting.steps.length }) },
            `run the spec's script (${counted(setting.steps.length, 'step')})`,
          ),
        ],
        '.',
      ),
  ];
}

const rejections = { 'still-fails': 'still fails', 'fails-otherwise': 'fails another check', 'switched-off': 'no fix', inconclusive: 'inconclusive' };

function outcomeOf(end, setting, verdict, judgedAt) {
  if (setting.claims.some((c) => c.goal && c.name === end.claim))
    return chip(`trace ${end.broken ? 'reaches' : 'does not reach'} ${end.claim}`, 'quiet');
  if (end.broken) return chip(`trace violates ${end.claim}`, 'bad');
  if (rejections[verdict]) return chip(rejections[verdict], ['still-fails', 'fails-otherwise'].includes(verdict) ? 'bad' : 'quiet');
  return end.claim && chip(`no violation of ${end.claim} ${judgedAt}`, 'good');
}

function narrationOf(answer, world, at) {
  const event = (world ? answer.right : answer.left)[at];
  if (at === 0) return null;
  return el(
    'div',
    { class: 'card' },
    el('h2', {}, `Step ${at} with ${answer.labels[world]}`),
    el('p', { class: 'words' }, event.words || event.title || 'This step is not enabled.'),
    marksOf(event),
  );
}

// differencesOf tabulates the fields whose values differ between the versions after a step.
function differencesOf(answer, at) {
  const changes = answer.right[at].differ || [];
  const when = at ? `after step ${at}` : 'in the initial state';
  const heading = changes.length ? `Differences ${when}` : `The two versions agree on all shared state variables ${when}`;
  const columns = ['Field', ...answer.labels].map((name) => el('th', { scope: 'col' }, name));
  const row = (c) =>
    el(
      'tr',
      {},
      el('th', { scope: 'row' }, `${c.lane}: ${fieldLabel(c.field)}`),
      el('td', {}, c.before || 'none'),
      el('td', {}, c.after || 'none'),
    );
  return [
    el('h2', { id: 'heading-differ' }, heading),
    changes.length > 0 &&
      el('table', { 'data-differences': true }, el('thead', {}, el('tr', {}, columns)), el('tbody', {}, changes.map(row))),
  ];
}

const kinds = { same: 'same step', differs: 'different result', 'not enabled': 'not enabled' };

// stepButton shows a step in the player.
function stepButton(s, step, at) {
  const onclick = () => {
    s.app.go({ ...s.state, at: step });
    s.stage.scrollIntoView({ block: 'nearest' });
  };
  return action('jump', { 'data-step': step, 'data-parting': step === s.answer.marked && s.answer.parting >= 0, 'aria-current': step === at && 'step', 'aria-label': `Show step ${step}`, onclick }, step);
}

function tableOf(s, at) {
  const { answer } = s;
  return [
    el('h2', { id: 'heading-all' }, 'All steps'),
    answer.details && el('div', { class: 'sentence', 'data-sentence': true }, answer.details.map((text) => el('p', {}, text))),
    el(
      'table',
      {},
      el(
        'thead',
        {},
        el(
          'tr',
          {},
          el('th', { scope: 'col' }, 'Step'),
          answer.labels.map((label, i) => el('th', { scope: 'col', title: answer.names[i] }, label)),
        ),
      ),
      el(
        'tbody',
        {},
        answer.left.slice(1).map((e, k) => {
          const right = answer.right[k + 1];
          return el(
            'tr',
            { class: `${k + 1 === answer.marked && answer.parting >= 0 ? 'parting' : ''}${k + 1 === at ? ' present' : ''}` },
            el('th', { scope: 'row' }, stepButton(s, k + 1, at)),
            el('td', {}, e.title),
            el(
              'td',
              { class: right.kind === 'same' ? 'dim' : '' },
              right.kind === 'same' ? kinds.same : right.title || kinds[right.kind],
              right.kind === 'differs' &&
                right.title === e.title &&
                el('span', { class: 'dim' }, ' (same action, but the resulting state differs)'),
            ),
          );
        }),
      ),
    ),
  ];
}
