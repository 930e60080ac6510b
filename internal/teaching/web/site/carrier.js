// Carriers bring questions to the engine: ask(question, onProgress) is a promise of the
// answer with cancel(). A cancelled one fails with an error that has cancelled set.
import { afterPress } from './press.js';

// workerAddress is where the code of the engine's workers is. A page in one file has it,
// and the engine, in itself.
export function workerAddress() {
  return globalThis.mcOneFile ? globalThis.mcOneFile.worker() : 'worker.js';
}

// engineCode is the engine as a compiled module.
export async function engineCode() {
  if (globalThis.mcOneFile) return globalThis.mcOneFile.engine();
  const answer = await fetch('mc.wasm');
  if (!answer.ok)
    throw new Error(
      `cannot load mc.wasm (HTTP ${answer.status}); export the explorer again with mc explore -o`,
    );
  return WebAssembly.compile(await answer.arrayBuffer());
}

// openCarrier is the carrier that the page names. It delivers no answer during a click.
export function openCarrier() {
  const carrier = document.documentElement.dataset.engine === 'server' ? serverCarrier() : workerCarrier();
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
const searches = ['seek', 'check', 'assess', 'home', 'example', 'fix'];

/**
 * roleOfQuestion names the worker for a question. The page starts and cancels the search for a fix
 * by itself, so that search must not share a worker with those that the reader starts.
 * @param {{op: string, brief?: boolean}} question
 * @returns {string}
 */
function roleOfQuestion({ op, brief }) {
  if (op === 'explain' && !brief) return 'fix';
  if (op === 'coach' || op === 'grade') return 'coach'; // An exercise must not wait for the catalog.
  return searches.includes(op) ? 'search' : 'clicks';
}

// workerCarrier asks engines that run in workers of the page.
function workerCarrier() {
  let code;
  const compiled = () => (code ||= engineCode());
  const engines = { clicks: null, search: null, fix: null, coach: null };
  compiled().then(
    () => (engines.clicks ||= engineWorker(compiled)),
    () => {},
  );
  return {
    ask(question, onProgress) {
      const role = roleOfQuestion(question);
      const engine = (engines[role] ||= engineWorker(compiled));
      const promise = engine.ask(question, onProgress);
      if (role === 'clicks') return Object.assign(promise, { cancel() {} });
      promise.cancel = () => {
        // a busy engine cannot hear: it is ended
        if (engines[role] === engine) engines[role] = role === 'search' ? engineWorker(compiled) : null;
        engine.end();
      };
      return promise;
    },
  };
}

// engineWorker is one engine in a worker.
function engineWorker(compiled) {
  const worker = new Worker(workerAddress());
  const waiting = new Map();
  let last = 0;
  const fail = (error) => {
    for (const { reject } of waiting.values()) reject(error);
    waiting.clear();
  };
  worker.onerror = (e) =>
    fail(new Error(`the model checker stopped: ${e.message || 'its worker cannot be loaded'}; reload this page`));
  worker.onmessage = ({ data }) => {
    const one = waiting.get(data.id);
    if (data.stopped) return fail(new Error(`the model checker stopped: ${data.stopped}; reload this page`));
    if (!one) return undefined;
    try {
      const answer = hear(data.line, one.onProgress);
      if (answer === undefined) return undefined;
      one.resolve(answer);
    } catch (e) {
      one.reject(e);
    }
    return waiting.delete(data.id);
  };
  compiled().then((module) => worker.postMessage({ module }), fail);
  return {
    ask(question, onProgress) {
      return new Promise((resolve, reject) => {
        const id = ++last;
        waiting.set(id, { resolve, reject, onProgress });
        compiled().then(() => worker.postMessage({ id, text: JSON.stringify(question) }), reject);
      });
    },
    end() {
      worker.terminate();
      fail(cancelledError());
    },
  };
}
