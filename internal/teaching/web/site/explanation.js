// The explanation of a counterexample: the violation, the cause and the fix. The engine words them.
import { addressOf, playOfOpening } from './address.js';
import { action, el, sentence, show } from './dom.js';

/**
 * Account is the type account of package explore.
 * @typedef {{violated?: string, guarantee?: string, status?: string, length: number, witness?: string, loop?: string[],
 *   marks?: Object<number, string[]>, causeStep?: number, cause?: string, disallowed?: {text?: string},
 *   fix?: string[], fixPending?: boolean, remaining?: object}} Account
 */

/**
 * outcomeText describes the end of a trace.
 * @param {Account} account
 * @returns {string}
 */
export function outcomeText({ violated, witness, loop = [] }) {
  return [sentence(witness || `the trace violates ${violated}`), ...loop].join(' ');
}

/**
 * @param {Account} account
 * @param {function(number): void} jump
 * @returns {HTMLElement[]}
 */
function paragraphsOfAccount(account, jump) {
  const { violated, guarantee, witness, cause, disallowed } = account;
  const line = (label, step, text) => {
    const lead = step ? action('to-step', { 'data-name': label, onclick: () => jump(step) }, `${label} (step ${step}):`) : el('b', {}, `${label}:`);
    return el('p', { 'data-explains': label }, lead, ' ', text);
  };
  const outcome = [
    violated && el('p', { 'data-status': true }, el('b', {}, account.status), ' ', guarantee ? `${guarantee} (${violated})` : violated),
    (violated || witness) && line(violated ? 'Violation' : 'Outcome', account.length, outcomeText(account)),
  ];
  const reasons = [cause && line('Cause', account.causeStep, cause), disallowed?.text && el('p', { 'data-explains': 'Edit' }, disallowed.text)];
  return [outcome.some(Boolean) && el('div', { class: 'outcome' }, outcome), reasons.some(Boolean) && el('div', {}, reasons)].filter(Boolean);
}

/**
 * remainingLink leads to the other counterexample of a version that passes the steps on screen.
 * @param {{remaining?: object}} answer
 * @returns {?HTMLElement}
 */
export function remainingLink({ remaining }) {
  return remaining ? el('a', { href: addressOf(playOfOpening(remaining)), 'data-action': 'remaining' }, 'Play the counterexample that remains') : null;
}

/**
 * @param {Account} account
 * @returns {?HTMLElement}
 */
function fixOfAccount({ violated, fix, fixPending, remaining }) {
  if (fix) return el('p', { 'data-fix': 'named' }, fix.join(' '), ' ', remainingLink({ remaining }));
  if (fixPending) return el('p', { 'data-fix': 'pending' }, 'mc is testing possible fixes …');
  return violated ? el('p', { 'data-fix': 'none' }, 'mc names no fix for this counterexample.') : null;
}

/**
 * explanationOf returns an empty panel. Its set(account) shows a known account, or nothing. Its
 * ask(question) shows the cause of some steps at once, and their fix when the search for it ends.
 * @param {object} app
 * @param {function(number): void} jump shows a step
 * @returns {{root: HTMLElement, account: ?Account, set: function(?Account): void, ask: function(object): Promise<void>}}
 */
export function explanationOf(app, jump) {
  const root = el('div', { class: 'explanation', 'data-explanation': true, role: 'status' });
  const panel = { root, account: null, set, ask };
  let asked = ''; // the last question
  let explained = ''; // the counterexample on screen, which later steps do not change
  let search = null;

  function draw(account, error) {
    panel.account = account;
    const paragraphs = account ? paragraphsOfAccount(account, jump) : [];
    const last = error ? el('p', { class: 'error', 'data-error': true }, sentence(error.message)) : account && fixOfAccount(account);
    show(root, [paragraphs, last]);
  }
  function cancel() {
    search?.cancel();
    search = null;
    explained = '';
  }
  function set(account) {
    cancel();
    asked = '';
    if (!account || account !== panel.account) draw(account);
  }
  function findFix(question) {
    const own = (search = app.carrier.ask({ ...question, op: 'explain' }));
    const finish = (account, error) => {
      if (search !== own) return;
      search = null;
      draw(account, error);
    };
    own.then(finish, (error) => finish(panel.account, error));
  }
  async function ask(question) {
    const key = JSON.stringify(question);
    if (key === asked) return;
    asked = key;
    try {
      const account = await app.ask({ ...question, op: 'explain', brief: true });
      const counterexample = JSON.stringify([question.place, question.steps.slice(0, account.length), account.violated]);
      if (key !== asked || counterexample === explained) return;
      cancel();
      explained = counterexample;
      draw(account);
      if (account.fixPending) findFix(question);
    } catch (error) {
      if (key !== asked) return;
      cancel();
      draw(null, error);
    }
  }
  return panel;
}
