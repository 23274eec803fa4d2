// The server's own routes. `POST /lab/command` runs a `lab` command. `GET /lab/story` streams the event log:
// first the past lines, then each new one.

import type { IncomingMessage, ServerResponse } from 'node:http';
import { ScenarioFailure } from '../base/failure.ts';
import { noColour } from '../base/screen.ts';
import { quoted, splitCommandLine } from '../base/shell-words.ts';
import { lab } from '../commands/lab.ts';
import { FileError } from '../docker/process.ts';
import type { StoryLine } from '../observe/story.ts';
import { storyText } from '../observe/story-text.ts';
import type { Session } from '../session/session.ts';
import type { Terminal } from '../session/terminal.ts';
import type { FiberRunner } from './pacer.ts';

/** The response header that carries the exit code of a command. */
export const exitCodeHeader = 'lab-exit-code';

export interface LabRoute {
  readonly method: 'GET' | 'POST';
  serve(request: IncomingMessage, body: string, response: ServerResponse): void;
}

export class LabRoutes {
  readonly byPath = new Map<string, LabRoute>([
    ['/lab/command', { method: 'POST', serve: (_, body, response) => this.#command(body, response) }],
    ['/lab/story', { method: 'GET', serve: (request, _, response) => this.#story(request, response) }],
  ]);
  readonly #session: Session;
  readonly #clockwork: FiberRunner;
  /** Files that commands wrote. They stay in memory, because no request may touch the disk. */
  readonly #files = new Map<string, string>();

  constructor(session: Session, clockwork: FiberRunner) {
    this.#session = session;
    this.#clockwork = clockwork;
  }

  /** @param line a command line, with or without the word `lab` */
  #command(line: string, response: ServerResponse): void {
    let output = '';
    const print = (text: string): void => {
      output += text;
    };
    const end = (exitCode: number): void => {
      if (response.destroyed) return;
      response.writeHead(exitCode === 0 ? 200 : 400, {
        'content-type': 'text/plain; charset=utf-8',
        [exitCodeHeader]: String(exitCode),
      });
      response.end(output);
    };
    let words: readonly string[];
    try {
      words = splitCommandLine(line);
    } catch (error) {
      if (!(error instanceof ScenarioFailure)) throw error;
      print(`lab: ${error.message}\n`);
      end(2);
      return;
    }
    const command = words[0] === 'lab' ? words.slice(1) : words;
    const { swarm, history } = this.#session;
    if (!unrecordedCommands.has(command[0] ?? '')) {
      history?.add(swarm.world.now, swarm.machines[0]?.name ?? '', ['lab', ...command.map(quoted)].join(' '));
    }
    const task = this.#clockwork.start(lab(command, this.#session, this.#terminal(print)), (ended) => {
      if ('result' in ended) end(ended.result);
      else {
        print(`lab: ${ended.error instanceof Error ? ended.error.message : String(ended.error)}\n`);
        end(1);
      }
    });
    response.on('close', () => task.cancel());
  }

  #story(request: IncomingMessage, response: ServerResponse): void {
    const json = request.headers.accept === 'application/x-ndjson';
    response.writeHead(200, {
      'content-type': json ? 'application/x-ndjson' : 'text/plain; charset=utf-8',
      'cache-control': 'no-cache',
    });
    const send = (line: StoryLine): void => {
      // Disconnect a client that stops reading, instead of buffering without limit.
      if (response.writableLength > maxBufferedBytes) response.destroy();
      else response.write(`${json ? JSON.stringify(line) : storyText(line, noColour)}\n`);
    };
    response.flushHeaders();
    for (const line of this.#session.story) send(line);
    response.on('close', this.#session.listen(send));
  }

  #terminal(print: (text: string) => void): Terminal {
    return {
      out: print,
      err: print,
      stdin: () => '',
      readFile: (path) => {
        const text = this.#files.get(path);
        if (text === undefined) throw new FileError(`open ${path}: no such file or directory`);
        return text;
      },
      writeFile: (path, text) => {
        this.#files.set(path, text);
      },
      env: new Map(),
      cwd: '/',
      interrupted: () => false,
      isShared: true,
    };
  }
}

/** Commands that are not recorded in the plan. */
const unrecordedCommands: ReadonlySet<string> = new Set([
  'status',
  'story',
  'log',
  'explain',
  'why-not',
  'expect',
  'wait',
  'plan',
  'save',
  '--help',
  'help',
  '',
]);

/** The maximum number of bytes buffered for one reader of the event log. */
const maxBufferedBytes = 16 * 1024 * 1024;
