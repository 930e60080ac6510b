// The lesson screen: an introduction, one page per scene and per exercise, and a summary.
// Within a scene, Next and Previous move the picture and its text by one step.
import { action, copyLinkButton, el, prose, show, singleClick } from './dom.js';
import { addressOf, emptyState } from './address.js';
import { regradeSolution } from './answer.js';
import { exercisePage } from './exercise.js';
import { pictureOf } from './picture.js';
import { keyDirection } from './player.js';
import { forgetProgress, lastAnswerTo, solutionTo, storedSolution } from './progress.js';
import { theaterOf } from './theater.js';

// lessonScreen shows the lesson page that the address names.
export function lessonScreen(app) {
  const head = el('header', { class: 'lesson-head' });
  const body = el('div', {});
  const root = el('div', { class: 'lesson' }, head, body);
  const loaded = (app.kept.lessons ||= new Map());
  let turn = 0;
  let page = null; // has root, and optionally step(n), stop(), home() and readsAddress
  const close = () => {
    page?.stop?.();
    page = null;
  };
  function draw(state, lesson, pages, at) {
    const { first = 0, last = 0 } = pages[at];
    const step = Math.max(first, Math.min(state.step ?? last, last));
    const key = `${state.lesson} ${at}`;
    if (page?.key !== key) {
      close();
      page = { ...pages[at].open(), key };
      const title = el('h2', { id: 'heading-lesson', tabindex: '-1' }, pages[at].title);
      const top = el('div', { class: 'lesson-title' }, title, !pages[at].exercise && copyLinkButton()); // An exercise has its own button.
      show(body, [el('section', { class: 'card', 'data-page': pages[at].number }, top, page.root)], '#heading-lesson');
      window.scrollTo(0, 0);
    }
    page.step?.(step, state);
    body.firstChild.dataset.at = step;
    show(head, [el('h1', {}, lesson.title), navigationOf(app, state, pages, at, step)], '#heading-lesson');
    document.title = `${lesson.title} · mc`;
  }
  return {
    root,
    title: 'Lesson',
    home: () => page?.home?.(),
    async update(state) {
      const mine = ++turn;
      if (page?.readsAddress) close(); // The address no longer holds its answer.
      app.busy(true);
      try {
        const lesson = loaded.get(state.lesson) || (await app.ask({ op: 'lesson', lesson: state.lesson }));
        loaded.set(state.lesson, lesson);
        const pages = pagesOf(app, state, lesson);
        const at = indexOfPage(pages, state);
        // The summary appears before the grades, because their engine may never arrive.
        const isSummary = pages[at].showsSolutions && !pages[at].exercise;
        const isPreliminary = isSummary && mine === turn && hasUngradedSolution(lesson);
        if (isPreliminary) draw(state, lesson, pages, at);
        if (pages[at].showsSolutions) await regradeSolutions(app, lesson);
        if (isPreliminary && mine === turn) close();
        if (mine === turn) draw(state, lesson, pages, at);
      } catch (e) {
        if (mine !== turn) return;
        close();
        show(head, [el('h1', {}, 'Cannot open the lesson')]);
        show(body, [el('p', { class: 'error', 'data-error': true }, e.message)]);
      } finally {
        app.busy(false);
      }
    },
    key(e) {
      const player = page?.player?.();
      const turnsPage = player && e.key.startsWith('Page') && !player.canMove(keyDirection(e)); // A remote control has no other keys.
      if (player && !turnsPage) player.key(e);
      else if (keyDirection(e)) {
        e.preventDefault();
        head.querySelector(`[data-action="${keyDirection(e) > 0 ? 'next' : 'previous'}"]`)?.click();
      }
    },
    leave() {
      turn++;
      close();
    },
  };
}

// indexOfPage returns the page that an address names, or else the last page.
function indexOfPage(pages, state) {
  const named = pages.findIndex((p) => p.number === (state.page || 0));
  return named < 0 ? pages.length - 1 : named;
}

function hasUngradedSolution(lesson) {
  return (lesson.exercises || []).some((exercise) => storedSolution(exercise) && !solutionTo(exercise));
}

// regradeSolutions grades the stored solutions of a lesson once. It may load the engine, so only a page that shows them waits for it.
function regradeSolutions(app, lesson) {
  const grades = (app.kept.regraded ||= new Map());
  if (!grades.has(lesson)) grades.set(lesson, Promise.all((lesson.exercises || []).map((exercise) => regradeSolution(app, exercise))));
  return grades.get(lesson);
}

// pagesOf lists the pages. A scene's page shows the steps from first to last.
// Links name a page by its number, which a closing scene or one with its own number does not shift.
function pagesOf(app, state, lesson) {
  const exercises = lesson.exercises || [];
  const scenes = lesson.scenes.filter((s) => !s.closing);
  const closing = lesson.scenes.filter((s) => s.closing);
  const scene = (s, i) => ({
    title: `${i + 1}. ${s.title}`,
    number: s.page,
    first: s.steps?.[0].number ?? s.at,
    last: s.at,
    open: () => scenePage(app, s, scenes.slice(0, i).findLast((earlier) => earlier.film)?.film),
  });
  let next = 0;
  return [
    { title: 'Introduction', open: () => introduction(app, state, lesson) },
    ...scenes.map(scene),
    ...exercises.map((x, i) => ({ title: `Exercise ${i + 1}. ${x.title}`, exercise: x, showsSolutions: true, open: () => exercisePage(app, x) })),
    { title: 'Summary', showsSolutions: true, open: () => summaryPage(app, state, exercises, closing) },
  ].map((page) => ({ ...page, number: page.number ?? next++ }));
}

function navigationOf(app, state, pages, at, step) {
  const { first = 0, last = 0 } = pages[at];
  const go = (i, to) => {
    const { exercise, number } = pages[i];
    app.go({ ...emptyState('lesson'), ...(exercise && lastAnswerTo(exercise)), lesson: state.lesson, page: number, step: to });
  };
  const back = () => (step > first ? go(at, step - 1) : go(at - 1, pages[at - 1].last));
  const on = () => (step < last ? go(at, step + 1) : go(at + 1, pages[at + 1].first));
  const choose = (e) => {
    document.getElementById('heading-lesson').focus({ preventScroll: true }); // In the list, PageDown would skip pages.
    go(Number(e.target.value), pages[e.target.value].first);
  };
  return el(
    'nav',
    { class: 'buttons', 'aria-label': 'Lesson pages' },
    action('previous', { disabled: at === 0, onclick: back }, '← Previous'),
    action('next', { class: 'primary', disabled: at === pages.length - 1, onclick: on }, 'Next →'),
    el(
      'select',
      { 'aria-label': 'Page', 'data-field': 'page', onchange: choose },
      pages.map((page, i) => el('option', { value: i, selected: i === at }, page.title)),
    ),
  );
}

function stillPicture(label, description) {
  const picture = pictureOf(label);
  picture.show(description);
  return el('figure', { 'data-diagram': true }, picture.root);
}

const basicsLesson = 'words';

// basicsLink returns a sentence that leads a beginner to the lesson with the definitions.
export function basicsLink() {
  const link = el('a', { href: addressOf({ ...emptyState('lesson'), lesson: basicsLesson }), 'data-action': 'basics' }, 'Replication basics');
  return ['If Kafka is new to you, start with ', link, '.'];
}

function introduction(app, state, lesson) {
  const hasBasics = app.home.pending || app.home.lessons?.some((l) => l.name === basicsLesson);
  const basics = hasBasics && state.lesson.toLowerCase() !== basicsLesson && el('p', {}, basicsLink());
  const start = lesson.scenes.find((scene) => scene.film)?.film.sides[0].frames[0].picture;
  const text = el('div', {}, el('p', { class: 'lead' }, lesson.about), basics, (lesson.terms || []).map(lessonTerm));
  return { root: el('div', { class: 'lesson-columns' }, start && stillPicture('The cluster at the start', start), text) };
}

function lessonTerm(term) {
  return [
    el('p', {}, el('strong', {}, term.name), prose(`: ${term.definition}`)),
    term.cluster && stillPicture(`Example of the term ${term.name}`, term.cluster),
    term.caption && el('p', { class: 'caption' }, prose(term.caption)),
  ];
}

function sceneStep(s) {
  return el(
    'div',
    { class: 'lesson-step', 'data-step-text': s.number },
    s.shared && el('div', {}, el('strong', {}, 'In both runs: '), s.shared),
    s.label && el('strong', {}, `${s.label}: `),
    s.text,
    s.other && el('div', {}, el('strong', {}, `${s.other_label}: `), s.other),
  );
}

// scenePage shows a scene. One without a trace or terms keeps the last picture of the previous film.
function scenePage(app, scene, previous) {
  const paragraphs = (texts) => (texts || []).map((text) => el('p', {}, prose(text)));
  const opening = [paragraphs(scene.paragraphs), (scene.terms || []).map(lessonTerm)];
  if (!scene.film) {
    const kept = !scene.terms && previous?.sides.at(-1).frames.at(-1).picture;
    return { root: el('div', { class: 'lesson-columns' }, kept && stillPicture('The cluster after the last step', kept), el('div', {}, opening)) };
  }
  const told = el('div', { class: 'scene-text' });
  let page = null; // the address of the scene's step; null while the scene draws that step
  const located = (fork, steps) => {
    told.hidden = theater.forked;
    if (page) history.replaceState(null, '', addressOf(theater.forked ? { ...page, fork, steps } : page));
  };
  const theater = theaterOf(app, scene.film, { guided: true, located });
  const question = () =>
    el(
      'div',
      { class: 'question', 'data-question': true },
      el('p', {}, el('strong', {}, 'Question: '), scene.question),
      el('details', {}, el('summary', {}, 'Show the answer'), el('p', { 'data-answer': true }, scene.answer)),
    );
  let opened = false;
  return {
    root: el('div', { class: `lesson-scene ${scene.other ? 'lesson-rows' : 'lesson-columns'}` }, theater.root, el('div', { class: 'scene-text' }, opening, told)),
    stop: theater.stop,
    player: () => theater.forked && theater.player,
    step(at, state) {
      const script = addressOf({ ...emptyState('run'), place: { spec: scene.spec }, steps: scene.trace || [], at });
      const ended = at === (scene.at || 0);
      page = null;
      if (!opened && at > 0) theater.show(at - 1); // The first step of a scene moves too.
      opened = true;
      theater.show(at);
      page = { ...state, fork: undefined, steps: [] };
      if (state.fork !== undefined) theater.resume(state.fork, state.steps);
      show(told, [
        (scene.steps || []).filter((s) => s.number === at).map(sceneStep),
        ended && paragraphs(scene.ending),
        ended && scene.question && question(),
        el('p', {}, el('a', { href: script, 'data-action': 'step-through' }, 'Open this trace in the explorer')),
      ]);
    },
  };
}

// summaryPage draws itself again when the catalog arrives, which names the next lesson.
function summaryPage(app, state, exercises, closing) {
  const root = el('div', {});
  const home = () => show(root, [...lessonSummary(app, state, exercises, closing), exercises.some(storedSolution) && forgetControl(exercises, home)], '#heading-lesson');
  home();
  return { root, home };
}

// forgetControl deletes the lesson's solutions after a confirmation, and then calls redraw.
function forgetControl(exercises, redraw) {
  const root = el('p', { class: 'buttons source' }, action('forget', { onclick: ask }, 'Forget my progress …'));
  function forget() {
    forgetProgress(exercises);
    redraw();
  }
  function ask() {
    const confirm = action('confirm-forget', { onclick: singleClick(forget) }, 'Delete my solutions');
    show(root, [el('span', {}, "Delete this lesson's solutions from this browser?"), confirm, action('keep', { onclick: singleClick(redraw) }, 'Keep them')], '[data-action="keep"]');
  }
  return root;
}

function lessonSummary(app, state, exercises, closing) {
  const complete = exercises.every(solutionTo);
  const all = app.home.lessons || [];
  const following = all[all.findIndex((l) => l.name === state.lesson.toLowerCase()) + 1];
  const target = following ? { ...emptyState('lesson'), lesson: following.name } : emptyState('start');
  return [
    el(
      'p',
      { class: 'lead', 'data-complete': String(complete) },
      complete ? 'You have completed this lesson.' : 'Solve the remaining exercises to complete this lesson.',
    ),
    exercises.map((x, i) => el('p', {}, `Exercise ${i + 1}, ${x.title}: ${solutionTo(x) ? 'solved' : 'not solved yet'}`)),
    closing.map((s) => el('div', { class: 'lesson-closing', 'data-closing': true }, el('h3', {}, s.title), (s.paragraphs || []).map((text) => el('p', {}, prose(text))))),
    el(
      'a',
      { class: 'button', href: addressOf(target) },
      following ? `Next lesson: ${following.title}` : 'Back to the home page',
    ),
  ];
}
