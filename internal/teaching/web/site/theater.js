// Plays a film: the pictures of a trace on one or two versions of a model. From any step, the
// reader can click a node and continue with steps of their own, whose violation the theater then explains.
import { action, announce, el, sentence, show, singleClick } from './dom.js';
import { addressOf, emptyState } from './address.js';
import { hintOf } from './advice.js';
import { chooserOf } from './chooser.js';
import { coachOf } from './coach.js';
import { explanationOf, outcomeText } from './explanation.js';
import { pictureOf, pictureVerdict } from './picture.js';
import { playerOf, prefersStill, scrolledPast } from './player.js';

// theaterOf returns the elements that play a film. These options are all optional:
//
//   captions   one for each state, in place of the model's titles
//   account    the explanation of the film's own steps
//   page       the screen whose address follows the reader after a call of open
//   challenge  how to lose a record, starting at the step from
//   hints      the steps of the challenge
//   coach      the model with the faults of the challenge
//   move       receives the steps after the reader's move; the page then loads their film and places the explanation
//   limit      what the second version does not prevent
//   hide       the fields that the pictures omit
//   outcomes   an element for the heading of each version
//   guided     the page has its own controls, so the player appears only in the reader's run
//   locked     the nodes cannot be clicked
//   located    called with the last of the film's own steps on screen, and the reader's steps after it
export function theaterOf(app, script, options = {}) {
  const t = { app, script, options, film: script, at: 0, fork: null, turn: 0, hasChosenChallenge: false };
  const pace = (at) => (at === 0 ? 2200 : 1500 + (markedCaption(t, at).textContent.length + (t.film.sides[0].frames[at].note?.length || 0) * 2) * 22);
  t.player = playerOf((at) => drawFilm(t, at), pace);
  t.chooser = chooserOf((name) => takeOwnStep(t, name), () => selectNode(t, ''), script.sides.length > 1 && script.sides[0].title);
  t.coach = coachOf(app, {
    take: (name) => (t.player.pause(), takeOwnStep(t, name)),
    back: (at) => (t.player.pause(), playOwnSteps(t, t.film.steps.slice(0, at), t.fork)),
  });
  t.caption = el('p', { class: 'film-caption', 'data-caption': true });
  t.prompt = el('div', { class: 'prompt' });
  t.explanation = explanationOf(app, (at) => {
    t.player.pause();
    drawFilm(t, at);
    t.player.root.scrollIntoView({ block: 'nearest' });
  });
  t.sides = script.sides.map((side, i) => sideOfFilm(t, side, i));
  const root = el(
    'div',
    { class: 'theater', 'data-sides': t.sides.length },
    t.player.root,
    t.caption,
    el('div', { class: 'film-sides' }, t.sides.map((side) => side.root)),
    el('div', { class: 'film-controls' }, t.chooser.root, t.prompt),
    !options.move && t.explanation.root,
  );
  return {
    root,
    player: t.player,
    explanation: t.explanation.root,
    get forked() {
      return t.fork !== null;
    },
    // show returns to the film's own steps.
    show(at) {
      Object.assign(t, { film: script, fork: null, guidedStep: at });
      drawFilm(t, at);
    },
    // resume shows the reader's steps, which follow the film's own step fork.
    resume(fork, steps) {
      const shared = script.steps.slice(0, fork);
      playOwnSteps(t, [...shared, ...steps], shared.length);
    },
    // open shows the position that an address names, or else starts to play.
    open({ step, steps, challenge }) {
      drawFilm(t, Math.min(step ?? 0, script.sides[0].frames.length - 1));
      t.opened = true;
      const shared = script.steps.slice(0, step ?? 0);
      t.hasChosenChallenge = Boolean(challenge && options.hints) && step === options.from;
      if (steps.length && !options.locked) playOwnSteps(t, [...shared, ...steps], shared.length);
      else if (t.hasChosenChallenge) startChallenge(t);
      else if (step === undefined && !prefersStill()) t.player.play(true);
    },
    // load shows a step of a film that continues the film's own steps.
    load(film, at = film.steps.length) {
      t.player.pause();
      Object.assign(t, { film, fork: script.steps.length });
      drawFilm(t, at);
    },
    // offerUndo sets the function of the Undo button, which replaces Back at the last step. It may be null.
    offerUndo(undo) {
      t.undo = undo;
      drawPlayer(t);
    },
    key(e) {
      if (!scrolledPast(root)) t.player.key(e);
    },
    stop() {
      t.opened = false;
      t.turn++;
      t.player.pause();
      t.coach.follow(null);
      t.explanation.set(null);
    },
  };
}

function sideOfFilm(t, side, i) {
  const picture = pictureOf(side.title ? `Cluster: ${side.title}` : 'Cluster', t.options.locked ? null : (name) => openChooser(t, name));
  const verdict = el('span', { class: 'verdict' });
  const note = t.script.sides.length > 1 && el('p', { class: 'film-note', 'data-note': true });
  const head = side.title && el('h2', {}, side.title.replace(/^[a-z]+ /, (word) => word[0].toUpperCase() + word.slice(1)), ' ', el('span', { class: 'dim' }, side.subtitle), t.options.outcomes?.[i]);
  const root = el('div', { class: 'film-side', 'data-world': i, 'data-diagram': true }, el('div', { class: 'film-head' }, head, verdict), picture.root, note);
  return { root, picture, verdict, note };
}

function isOwnStep(t, at) {
  return t.fork !== null && at > t.fork;
}

// captionOf describes a step. If the versions differ, it describes the one that a mark concerns, or the
// first one in which a log or the leader changes, or else the first one in which anything happens.
function captionOf(t, at) {
  const frames = t.film.sides.map((side) => side.frames[at]);
  const ends = (frame) => String(frame?.picture.nodes.map((node) => node.log?.end));
  const leader = (frame) => frame?.picture.nodes.find((node) => ['acting', 'elected'].includes(node.leader))?.name;
  const changes = (value) => t.film.sides.findIndex((side) => value(side.frames[at]) !== value(side.frames[at - 1]));
  const moved = changes(ends) >= 0 ? changes(ends) : changes(leader);
  const marks = marksOfStep(t, at);
  const changed = moved >= 0 ? moved : Math.max(0, frames.findIndex((frame) => frame.picture.nodes.some((node) => node.changed)));
  const marked = marks.includes('the fix') ? frames.length - 1 : 0;
  const i = marks.length > 0 ? marked : changed;
  const differ = frames.some((frame) => frame.title !== frames[i].title);
  const own = sentence(differ ? `${t.script.sides[i].title}: ${frames[i].title}` : frames[i].title);
  return (!isOwnStep(t, at) && t.options.captions?.[at]) || own;
}

function drawFilm(t, at) {
  const animate = at === t.at + 1;
  const frames = t.film.sides.map((side, i) => (isOwnStep(t, at) ? side : t.script.sides[i]).frames[at]);
  const differ = frames.some((frame) => frame.title !== frames[0].title);
  t.turn++;
  t.at = at;
  t.hasChosenChallenge &&= t.fork === t.options.from;
  t.chooser.close();
  explainFilm(t);
  drawCaption(t);
  const isEnding = at > t.film.steps.length; // A phone then needs the room for the conclusion.
  const truncates = !isEnding && t.film.sides.some((side) => truncatesAt(side, at));
  const hide = t.options.hide?.filter((field) => !(truncates && field === 'epochs'));
  t.sides.forEach((side, i) => {
    const verdict = verdictOfSide(t, frames, i);
    const title = sentence(frames[i].title);
    side.picture.show(frames[i].picture, { animate, hide });
    side.root.toggleAttribute('data-truncates', truncates);
    side.verdict.textContent = verdict.text;
    side.root.dataset.verdict = verdict.kind;
    if (side.note) side.note.textContent = frames[i].note || (differ && title !== captionOf(t, at) ? title : '');
  });
  drawPlayer(t);
  t.player.root.hidden = Boolean(t.options.guided) && t.fork === null;
  t.coach.follow(coachQuestion(t));
  t.prompt.classList.toggle('challenge', isInChallenge(t));
  show(t.prompt, promptOf(t), '[data-action="play"]');
  if (!t.player.playing) announce([t.caption, ...t.sides.flatMap((s) => [s.note, s.verdict])].map((e) => e?.textContent || '').join(' '));
  const left = Math.min(t.fork ?? at, at);
  t.options.located?.(left, t.film.steps.slice(left, at));
  if (t.opened) {
    const position = { step: left, steps: t.film.steps.slice(left, at) };
    history.replaceState(null, '', addressOf({ ...t.options.page, ...position, challenge: isInChallenge(t) }));
  }
}

/** @param {object} t */
function drawPlayer({ player, film, fork, at, undo }) {
  const last = fork === null ? film.sides[0].frames.length - 1 : film.steps.length;
  player.set(at, last, at === last ? undo : null);
}

/**
 * truncatesAt reports whether a running replica shortens its log in a step. The epoch caches decide where.
 * @param {{frames: object[]}} side
 * @param {number} at
 * @returns {boolean}
 */
function truncatesAt({ frames }, at) {
  return at > 0 && frames[at].picture.nodes.some((node, i) => !node.off && node.log?.end < frames[at - 1].picture.nodes[i]?.log?.end);
}

/**
 * explainFilm explains the film, or the reader's run as far as the reader has seen it. That run
 * needs an explanation if it damages a log or violates the film's property.
 * @param {object} t
 */
function explainFilm(t) {
  const { film, script, options } = t;
  t.explanation.root.toggleAttribute('data-own', t.fork !== null);
  if (t.fork === null || options.locked) return t.explanation.set(options.account);
  t.seen = { film, at: t.seen?.film === film ? Math.max(t.seen.at, t.at) : t.at };
  const damaged = film.sides.findIndex(({ frames }) => frames[t.seen.at].picture.lost || frames[t.seen.at].picture.diverged);
  if (damaged < 0 && !options.account?.violated) return t.explanation.set(null);
  const question = { place: damaged > 0 ? script.other : film.place, labels: film.labels, steps: film.steps.slice(0, t.seen.at) };
  if (damaged < 0) question.properties = [options.account.violated];
  t.explanation.ask(question).then(() => drawCaption(t));
}

/** @param {object} t */
function drawCaption(t) {
  show(t.caption, [t.at > 0 && el('span', { class: 'step-number' }, el('span', { class: 'unseen' }, 'Step '), String(t.at), ' '), markedCaption(t, t.at)]);
}

/**
 * @param {object} t
 * @param {number} at
 * @returns {string[]}
 */
function marksOfStep(t, at) {
  return (t.fork === null ? t.script : t.explanation.account)?.marks?.[at] || [];
}

// markedCaption returns the caption of a step, followed by its marks.
function markedCaption(t, at) {
  const { account } = t.explanation;
  const texts = account && t.fork === null ? { cause: account.cause, violation: outcomeText(account) } : {};
  const drawn = (mark) => {
    const label = mark === 'the fix' ? 'The fix acts here' : mark[0].toUpperCase() + mark.slice(1);
    return el('span', { class: 'step-mark', 'data-marked': label }, ' ', el('b', {}, label), texts[mark] && el('span', {}, ` ${texts[mark]}`));
  };
  return el('span', {}, captionOf(t, at), marksOfStep(t, at).map(drawn));
}

// verdictOfSide returns the fate of the records. If there is none to report, the last state of a
// counterexample has the verdict on its property instead.
function verdictOfSide(t, frames, i) {
  const pictures = frames.map((frame) => frame.picture);
  const verdict = pictureVerdict(pictures[i], pictures);
  const atViolation = t.options.account?.violated && t.at === t.script.steps.length && !isOwnStep(t, t.at);
  if (verdict.text || !atViolation) return verdict;
  return i === 0 ? { kind: 'lost', text: '✕ violation' } : { kind: 'safe', text: '✓ no violation' };
}

function isInChallenge({ hasChosenChallenge, fork, at }) {
  return hasChosenChallenge && fork !== null && at >= fork;
}

// coachQuestion describes the position in an unfinished challenge. It returns null in free play.
function coachQuestion(t) {
  const { film, script, options, at } = t;
  if (!isInChallenge(t) || film.sides[0].frames[at].picture.lost) return null;
  return { place: options.coach, labels: script.labels, steps: film.steps.slice(0, at), from: options.from };
}

// promptOf says what the reader can do next.
function promptOf(t, wantsHint = false) {
  const { film, at, options } = t;
  if (options.locked) return [];
  if (options.move) return film.steps.length > t.script.steps.length ? [] : [el('p', {}, el('strong', {}, 'Click a broker'), ' to choose the next step.')];
  if (t.fork === null && at > film.steps.length) {
    return [el('p', {}, el('strong', {}, 'Break it yourself: '), `click a broker to go back to step ${film.steps.length} and choose a fault.`), challengeButton(t)];
  }
  if (t.fork === null) {
    return [el('p', {}, el('strong', {}, 'Break it yourself: '), 'click a broker to choose a fault, such as a crash or a power failure.'), challengeButton(t)];
  }
  const next = at < film.steps.length && film.sides[0].frames[at + 1];
  const alike = next && film.sides.every((side) => side.frames[at + 1].title === next.title);
  const hint = isInChallenge(t) ? hintOf(options.hints, film.steps.slice(t.fork, at)) : {};
  const hinted = hintButton(t, hint, wantsHint);
  const explorer = addressOf({ ...emptyState('run'), place: film.place, steps: film.steps, at });
  const leave = () => {
    const step = options.guided ? t.guidedStep : t.fork;
    Object.assign(t, { film: t.script, fork: null });
    t.player.pause();
    drawFilm(t, step);
  };
  return [
    el('p', { class: 'own' }, el('strong', {}, 'Your run. '), wantsHint ? writtenHint(t, hint) : adviceOf(t), ' ', t.coach.status),
    hinted,
    next && action('go-on', { class: hinted ? null : 'primary', onclick: () => (t.player.pause(), drawFilm(t, at + 1)) }, alike ? `Go on: ${next.title}` : 'Go on'),
    challengeButton(t),
    action('leave-run', { onclick: leave }, 'Back to the example'),
    el('a', { href: explorer, 'data-action': 'open-run' }, 'Open in the explorer'),
  ];
}

function writtenHint(t, { done, next }) {
  return el('span', { 'data-hint': next.do }, `Hint ${done + 1} of ${t.options.hints.length}: ${next.text}`);
}

// hintButton reveals the next written hint, and then takes its step. After other steps, the coach's search supplies the hint.
function hintButton(t, { next }, isRevealed) {
  if (!next) return coachQuestion(t) && t.coach.buttons;
  const reveal = () => {
    t.player.pause();
    show(t.prompt, promptOf(t, true), '[data-action="hint"]');
    announce(next.text);
  };
  if (!isRevealed) return action('hint', { onclick: singleClick(reveal) }, 'Hint');
  return action('hint', { class: 'primary', onclick: singleClick(() => (t.player.pause(), takeOwnStep(t, next.do))) }, next.button);
}

function startChallenge(t) {
  const { from } = t.options;
  t.player.pause();
  Object.assign(t, { film: { ...t.script, steps: t.script.steps.slice(0, from) }, fork: from, hasChosenChallenge: Boolean(t.options.hints) });
  drawFilm(t, from);
}

function challengeButton(t) {
  const { from } = t.options;
  const label = t.hasChosenChallenge ? `Start again at step ${from}` : 'Lose a record, with hints';
  return from && action('challenge', { class: t.fork === null ? 'primary' : null, onclick: () => startChallenge(t) }, label);
}

// adviceOf describes the reader's run.
function adviceOf(t) {
  const lostAt = (at) => t.film.sides.map((side) => Boolean(side.frames[at].picture.lost));
  const lost = lostAt(t.at);
  if (lostAt(t.fork).includes(true)) return 'The record was lost before you took over.';
  if (!lost.includes(false)) return `You lost a record${lost.length > 1 ? ' in both versions' : ''}. The cause is below. ${t.options.limit || ''}`;
  if (lost.includes(true)) return 'You lost a record in one version. The other version has not lost it. The cause is below.';
  if (isInChallenge(t)) return t.options.challenge;
  return t.at < t.film.steps.length ? 'Click a broker, or let the cluster go on.' : 'The cluster is idle. Click a broker, or click the clients to write a record.';
}

function selectNode(t, name) {
  t.selected = name;
  t.sides.forEach((side) => side.picture.select(name));
}

function playQuestion(t, steps, more) {
  return { op: 'play', place: t.film.place, labels: t.film.labels, steps, ...more };
}

async function openChooser(t, name) {
  if (t.selected === name) return t.chooser.close();
  t.player.pause();
  if (t.options.move && t.at < t.script.steps.length) drawFilm(t, t.script.steps.length);
  if (t.at > t.film.steps.length) drawFilm(t, t.film.steps.length); // In the ending, the two versions take different steps.
  const turn = ++t.turn;
  const { nodes } = t.film.sides[0].frames[t.at].picture;
  selectNode(t, name);
  t.chooser.open(name, null, nodes);
  const answer = await askOrComplain(t, playQuestion(t, t.film.steps.slice(0, t.at)));
  if (answer && turn === t.turn && t.selected === name) t.chooser.open(name, answer.possible || [], nodes);
}

function takeOwnStep(t, name) {
  const steps = [...t.film.steps.slice(0, t.at), name];
  return t.options.move ? t.options.move(steps) : playOwnSteps(t, steps, Math.min(t.fork ?? t.at, t.at));
}

// playOwnSteps shows the last of some steps, which leave the film's own after the step fork.
async function playOwnSteps(t, steps, fork) {
  const turn = ++t.turn;
  const film = await askOrComplain(t, playQuestion(t, steps, { other: t.script.other, settle: true }));
  if (!film || turn !== t.turn) return;
  Object.assign(t, { film, fork });
  drawFilm(t, steps.length);
}

async function askOrComplain(t, question) {
  try {
    return await t.app.ask(question);
  } catch (e) {
    t.chooser.close();
    t.prompt.querySelector('[data-error]')?.remove();
    t.prompt.prepend(el('p', { class: 'error', 'data-error': true, role: 'alert' }, sentence(e.message)));
    return null;
  }
}
