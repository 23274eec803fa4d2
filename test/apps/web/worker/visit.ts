// A page that only keeps what the worker sends, for tests of properties.

import { stateAt } from '../../../../src/apps/web/property-view.ts';
import type {
  BeginOutcome,
  Frame,
  ToPage,
  ToWorker,
  WorldSource,
} from '../../../../src/apps/web/protocol.ts';
import type { TrialFocus } from '../../../../src/apps/web/trial-focus.ts';
import { Playground } from '../../../../src/apps/web/worker/playground.ts';
import type { MachineViewModel } from '../../../../src/lab/observe/view-model/view-model.ts';

export class Visit {
  /** Receives each message of the worker. */
  onMessage: ((message: ToPage) => void) | undefined;
  #clock = 0;
  readonly #playground = new Playground(
    (message) => this.#receive(message),
    () => this.#clock,
  );
  frame: Partial<Frame> = {};
  readonly machines: MachineViewModel[] = [];
  output = '';
  branches: readonly string[] = [];
  /** That of the branch that is shown. */
  trial: TrialFocus | undefined;
  files: readonly string[] = [];
  /** How often the worker has asked whether a command may discard the world. */
  questionCount = 0;
  readonly prompts = new Map<string, string | undefined>();
  /** The latest one. */
  answer: Extract<ToPage, { kind: 'answer' }>['answer'] | undefined;
  #onAnswer: (answer: Visit['answer']) => void = () => {};
  readonly notices: unknown[] = [];
  /** That of the last `begin`. */
  outcome: BeginOutcome | undefined;

  /** Opens a world in a page whose time runs. */
  static async of(world: WorldSource): Promise<Visit> {
    const visit = new Visit();
    await visit.tell({ kind: 'speed', speed: 60 });
    await visit.tell({ kind: 'begin', world });
    return visit;
  }

  #receive(message: ToPage): void {
    this.onMessage?.(message);
    if (message.kind === 'frame') {
      const { beside, ...kept } = this.frame;
      this.frame = { ...kept, ...message.frame };
      for (const [place, machine] of message.frame.machines ?? []) this.machines[place] = machine;
    } else if (message.kind === 'output') this.output += message.text;
    else if (message.kind === 'branches') {
      this.branches = message.branches.map(({ name }) => name);
      this.trial = message.branches[message.shown]?.trial;
    } else if (message.kind === 'files') this.files = message.files.map(({ name }) => name);
    else if (message.kind === 'prompt') this.prompts.set(message.machine, message.prompt);
    else if (message.kind === 'answer') {
      this.answer = message.answer;
      this.#onAnswer(message.answer);
    } else if (message.kind === 'notice') this.notices.push(message.notice);
    else if (message.kind === 'may-discard') this.questionCount++;
    else if (message.kind === 'begun') this.outcome = message.outcome;
  }

  tell(message: ToWorker): Promise<void> {
    return this.#playground.take(message);
  }

  type(text: string): Promise<void> {
    return this.tell({ kind: 'line', machine: 'manager1', text, clicked: false });
  }

  /** Asks for an explanation, which arrives after the worker has taken the question. */
  why(subject: string, branch: number, at: number): Promise<Visit['answer']> {
    return new Promise((resolve) => {
      this.#onAnswer = resolve;
      void this.tell({ kind: 'ask', id: 0, question: { about: 'why', subject, branch, at } });
    });
  }

  /** Pauses, and saves or shares. Rejects if the worker refuses. */
  async save(as: 'plan' | 'script' | 'link' | 'session' | 'page'): Promise<string> {
    await this.tell({ kind: 'speed', speed: 0 });
    await this.tell({ kind: 'ask', id: 0, question: { about: 'file', as, isPaused: true } });
    if (this.answer !== undefined && 'digest' in this.answer) return this.answer.text;
    throw new Error(JSON.stringify(this.answer));
  }

  /** Lets wall-clock seconds pass. */
  async wait(seconds: number): Promise<void> {
    for (let i = 0; i < seconds * 20; i++) {
      this.#clock += 50;
      await this.#playground.turn(Number.POSITIVE_INFINITY);
    }
  }

  /** Each property with its state at the moment that is shown. */
  get states(): readonly string[] {
    const { marks, now = 0 } = this.frame;
    return (marks?.properties ?? []).map((view) => `${view.text}: ${stateAt(view, now).is}`);
  }

  /** The violation at which time is paused. */
  get pausedAt() {
    const { marks, now, speed } = this.frame;
    const event = marks?.timelineEvents.find(({ what, at }) => what === 'property' && at === now);
    return speed === 0 && event?.what === 'property' ? event : undefined;
  }
}
