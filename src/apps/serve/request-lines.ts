// Formats the requests of a client under test as lines of a report, with the faults and repairs between them.

import { formatTime } from '../../lab/base/time.ts';
import type { FaultInjector } from '../../lab/session/faults/injector.ts';
import type { ClientRequest } from '../../tools/run/client.ts';

/** How many lines a report shows on each side of a fault, and at the end. */
const context = 6;
const maxLines = 30;

interface Row {
  readonly at: number;
  readonly text: string;
  /** The number of the row's first request. Absent for a fault or a repair. */
  readonly number?: number;
  count: number;
}

/**
 * One line for each request, or for several in a row that differ only in their time. Successful pings are left out.
 * @param requests the latest requests. The log may have dropped earlier ones
 */
export function requestLines(requests: readonly ClientRequest[], faults: FaultInjector): readonly string[] {
  const total = Math.max(faults.requests.seen.length, requests.length);
  const forgotten = total - requests.length;
  const steps = [...faults.steps];
  const rows: Row[] = [];
  const addSteps = (sent: number): void => {
    for (let step = steps[0]; step !== undefined && (step.requests ?? 0) <= sent; step = steps[0]) {
      rows.push({ at: (faults.beganAt ?? 0) + step.at, text: step.line, count: 0 });
      steps.shift();
    }
  };
  for (const [i, { at, machine, method, path, status = 'no response', message }] of requests.entries()) {
    addSteps(forgotten + i);
    if (status === 200 && path.endsWith('/_ping')) continue;
    const text = `${machine}  ${method} ${readable(path)}  ${status}${message === undefined ? '' : ` ${message}`}`;
    const last = rows.at(-1);
    if (last?.text === text) last.count += 1;
    else rows.push({ at, text, number: forgotten + i + 1, count: 1 });
  }
  addSteps(total);
  return total === 0 ? [] : shownLines(rows, Math.max(2, String(total).length));
}

/** Formats the rows, and omits those far from any fault and from the end. @param width the width of the numbers */
function shownLines(rows: readonly Row[], width: number): readonly string[] {
  const faults = rows.flatMap(({ number }, i) => (number === undefined ? i : []));
  const tail = faults.length === 0 || rows.length <= maxLines ? maxLines : context;
  const lines: string[] = [];
  let omitted = 0;
  for (const [i, { at, text, number = '>>', count }] of rows.entries()) {
    if (i < rows.length - tail && faults.every((fault) => Math.abs(fault - i) > context)) {
      omitted += count;
      continue;
    }
    if (omitted > 0) lines.push(`(${omitted} ${lines.length === 0 ? 'earlier' : 'more'})`);
    omitted = 0;
    const times = count > 1 ? `  (${count} times)` : '';
    lines.push(`${String(number).padStart(width)}  ${formatTime(at)}  ${text}${times}`);
  }
  return lines;
}

/** Longer paths are cut, because dockerode repeats the body of a request in its query. */
const maxPathLength = 100;

function readable(path: string): string {
  const text = path.replace(/\?$/, '').replace(/%(?:2[2CF]|3[AD]|[57][BD])/gi, decodeURIComponent);
  return text.length > maxPathLength ? `${text.slice(0, maxPathLength)}...` : text;
}
