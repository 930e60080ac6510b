// Carriers bring questions to the engine: ask(question, onProgress) is a promise of the
// answer with cancel(). A cancelled one fails with an error that has cancelled set.
import { loadEngine, storedAnswers, workerAddress } from './exported.js';
import { afterPress } from './press.js';

// openCarrier is the carrier that the page names. It delivers no answer during a click.
export async function openCarrier() {
  const carrier = document.documentElement.dataset.engine === 'server' ? serverCarrier() : workerCarrier(await storedAnswers());
  return {
    ask(question, onProgress) {
      const request = carrier.ask(question, onProgress);
      return Object.assign(request.finally(afterPress), { cancel: () => request.cancel() });
    },
  };
}

function cancelledError() {
  return Object.assign(new Error('cancelled'), { cancelled: true });
}

// hear reads one line of an answer: undefined while there is only progress.
function hear(line, onProgress) {
  const reply = JSON.parse(line);
  if (reply.error) throw new Error(reply.error);
  if (reply.progress && onProgress) onProgress(reply.progress);
  return reply.answer;
}

// serverCarrier asks the server that the page came from.
function serverCarrier() {
  return { ask: askServer };
}

/**
 * askServer sends a question, and reads the response line by line. It uses XMLHttpRequest because a
 * headless browser can capture the page before a script has read the stream of a finished fetch.
 * @param {object} question
 * @param {function(object): void} [onProgress]
 * @returns {Promise<any> & {cancel: function(): void}}
 */
function askServer(question, onProgress) {
  const request = new XMLHttpRequest();
  const promise = new Promise((resolve, reject) => {
    let offset = 0;
    let answer;
    function readLines() {
      const end = request.responseText.lastIndexOf('\n') + 1;
      const lines = request.responseText.slice(offset, end).split('\n').filter(Boolean);
      offset = end;
      try {
        if (request.status !== 200) throw new Error(request.responseText);
        for (const line of lines) answer = hear(line, onProgress) ?? answer;
      } catch (error) {
        reject(error);
      }
    }
    request.onprogress = readLines;
    request.onload = () => {
      readLines();
      if (answer === undefined) reject(new Error('the server response was incomplete; try again'));
      else resolve(answer);
    };
    request.onabort = () => reject(cancelledError());
    request.onerror = () => reject(new Error('cannot reach mc explore; restart it and reload this page'));
  });
  request.open('POST', 'ask');
  request.setRequestHeader('Content-Type', 'application/json');
  request.send(JSON.stringify(question));
  return Object.assign(promise, { cancel: () => request.abort() });
}

// searches are the questions that keep an engine busy. They have a worker of their own, so
// that a click is answered meanwhile.
const searches = ['seek', 'check', 'assess', 'example', 'fix'];

/**
 * roleOfQuestion names the worker for a question. The page starts and cancels the search for a fix
 * by itself, so that search must not share a worker with those that the reader starts.
 * @param {{op: string, brief?: boolean}} question
 * @returns {string}
 */
function roleOfQuestion({ op, brief }) {
  if (op === 'explain' && !brief) return 'fix';
  if (op === 'coach' || op === 'grade') return 'coach'; // An exercise must not wait for another search.
  return searches.includes(op) ? 'search' : 'clicks';
}

// workerCarrier asks engines that run in workers of the page. It loads them for the first
// question that has no stored answer.
function workerCarrier(storedAnswerTo) {
  let code;
  const engines = {};
  return {
    ask(question, onProgress) {
      const stored = storedAnswerTo(question);
      if (stored) return Object.assign(Promise.resolve(stored), { cancel() {} });
      const role = roleOfQuestion(question);
      if (!engines[role] || engines[role].hasEnded) engines[role] = engineWorker((code ||= loadEngine()));
      const engine = engines[role];
      const cancel = role === 'clicks' ? () => {} : engine.cancel; // A busy engine reads no message, so it must end.
      return Object.assign(engine.ask(question, onProgress), { cancel });
    },
  };
}

// engineWorker is one engine in a worker, which starts when the promise code has its module.
function engineWorker(code) {
  const waiting = new Map();
  let last = 0;
  let worker = null;
  const engine = { hasEnded: false, ask, cancel: () => end(cancelledError()) };
  const started = code.then((module) => {
    if (engine.hasEnded) return;
    worker = new Worker(workerAddress());
    worker.onerror = (e) => stopped(e.message || 'its worker did not load');
    worker.onmessage = ({ data }) => (data.stopped ? stopped(data.stopped) : receive(data));
    worker.postMessage({ module });
  });
  function end(error) {
    engine.hasEnded = true;
    worker?.terminate();
    for (const { reject } of waiting.values()) reject(error);
    waiting.clear();
  }
  function stopped(reason) {
    end(new Error(`the model checker stopped: ${reason}; try again`));
  }
  function receive({ id, line }) {
    const one = waiting.get(id);
    if (!one) return;
    try {
      const answer = hear(line, one.onProgress);
      if (answer === undefined) return;
      one.resolve(answer);
    } catch (e) {
      one.reject(e);
    }
    waiting.delete(id);
  }
  function ask(question, onProgress) {
    return new Promise((resolve, reject) => {
      const id = ++last;
      waiting.set(id, { resolve, reject, onProgress });
      started.then(() => worker?.postMessage({ id, text: JSON.stringify(question) }), reject);
    });
  }
  return engine;
}
