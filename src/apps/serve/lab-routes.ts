// The server's own routes. `POST /lab/command` runs a `lab` command, and `POST /lab/shell` a line of the shell.
// `GET /lab/hosts` lists the ports of the machines. `GET /lab/story` streams the event log: first the past lines,
// then each new one.

import type { IncomingMessage, ServerResponse } from 'node:http';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { noColour } from '../../lab/base/screen.ts';
import { quoted, splitCommandLine } from '../../lab/base/shell-words.ts';
import { lab } from '../../lab/commands/lab.ts';
import type { StoryLine } from '../../lab/observe/story/story.ts';
import { storyText } from '../../lab/observe/story/story-text.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Terminal } from '../../lab/session/terminal.ts';
import { FileError } from '../../simulation/docker/process.ts';
import { messageOf } from '../../tools/io/session-file.ts';
import type { LineResult } from '../../tools/run/client.ts';
import { writeOrCutOff } from './output.ts';
import type { FiberRunner } from './pacer.ts';

/** The response header that carries the exit code of a command. */
export const exitCodeHeader = 'lab-exit-code';

export interface LabRoute {
  readonly method: 'GET' | 'POST';
  serve(request: IncomingMessage, body: string, response: ServerResponse): void;
}

/** What a server with a shell and several ports adds. */
export interface Abilities {
  /** @param signal kills the line */
  run(line: string, signal: AbortSignal): Promise<LineResult>;
  hosts(): Promise<Readonly<Record<string, string>>>;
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

  constructor(session: Session, clockwork: FiberRunner, abilities?: Abilities) {
    this.#session = session;
    this.#clockwork = clockwork;
    if (abilities === undefined) return;
    this.byPath.set('/lab/shell', jsonRoute('POST', abilities.run));
    this.byPath.set('/lab/hosts', jsonRoute('GET', abilities.hosts));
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
      writeOrCutOff(response, `${json ? JSON.stringify(line) : storyText(line, noColour)}\n`);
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

/** @param answer its signal aborts when the client disconnects */
function jsonRoute(
  method: LabRoute['method'],
  answer: (body: string, signal: AbortSignal) => Promise<object>,
): LabRoute {
  return {
    method,
    serve: (_, body, response) => {
      const disconnected = new AbortController();
      response.on('close', () => disconnected.abort());
      const send = (status: number, value: object): void => {
        if (response.destroyed) return;
        response.writeHead(status, { 'content-type': 'application/json' });
        response.end(`${JSON.stringify(value)}\n`);
      };
      answer(body, disconnected.signal).then(
        (value) => send(200, value),
        (error: unknown) => send(500, { message: messageOf(error) }),
      );
    },
  };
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
