// What the server answers besides the engines: `POST /lab/command` runs a line of the lab command, `GET /lab/story` tells the story, what
// there was of it and then as it goes on. Part of the rim: sockets.

import type { IncomingMessage, ServerResponse } from 'node:http';
import { ScenarioFailure } from '../base/failure.ts';
import { unpainted } from '../base/screen.ts';
import { lineWords, quoted } from '../base/shell-words.ts';
import { lab } from '../commands/lab.ts';
import { FileError } from '../docker/process.ts';
import type { StoryLine } from '../observe/story.ts';
import { storyText } from '../observe/story-text.ts';
import type { Session } from '../session/session.ts';
import type { Terminal } from '../session/terminal.ts';
import type { Clockwork } from './pacer.ts';

/** The exit code of a command, beside its output. */
export const exitCodeHeader = 'lab-exit-code';

export class LabRoutes {
  readonly #session: Session;
  readonly #clockwork: Clockwork;
  /** What commands wrote to files: kept here, since no request may touch the disk. */
  readonly #files = new Map<string, string>();

  constructor(session: Session, clockwork: Clockwork) {
    this.#session = session;
    this.#clockwork = clockwork;
  }

  /** @param line a command line, with or without the word `lab` */
  command(line: string, response: ServerResponse): void {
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
      words = lineWords(line);
    } catch (error) {
      if (!(error instanceof ScenarioFailure)) throw error;
      print(`lab: ${error.message}\n`);
      end(2);
      return;
    }
    const command = words[0] === 'lab' ? words.slice(1) : words;
    const { swarm, typed } = this.#session;
    if (!onlyLooks.has(command[0] ?? '')) {
      typed?.add(swarm.world.now, swarm.machines[0]?.name ?? '', ['lab', ...command.map(quoted)].join(' '));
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

  story(request: IncomingMessage, response: ServerResponse): void {
    const json = request.headers.accept === 'application/x-ndjson';
    response.writeHead(200, {
      'content-type': json ? 'application/x-ndjson' : 'text/plain; charset=utf-8',
      'cache-control': 'no-cache',
    });
    const tell = (line: StoryLine): void => {
      // Whoever does not read is told no more: nobody keeps a story for them.
      if (response.writableLength > mostUnread) response.destroy();
      else response.write(`${json ? JSON.stringify(line) : storyText(line, unpainted)}\n`);
    };
    response.flushHeaders();
    for (const line of this.#session.story) tell(line);
    response.on('close', this.#session.listen(tell));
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

/** Commands that are no part of a plan. */
const onlyLooks: ReadonlySet<string> = new Set([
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

/** Bytes that may wait for a reader of the story. */
const mostUnread = 16 * 1024 * 1024;
