// Records a scenario as plan lines: its docker commands, and its changes to machines, links and images.

import type { SwarmTypes } from '../../../simulation/cluster/types.ts';
import { isFault, isReverse } from '../../../simulation/faults/records.ts';
import type { SimEvent } from '../../../simulation/sim/event.ts';
import type { Fault } from '../../../simulation/sim/fault.ts';
import type { Watcher, World } from '../../../simulation/sim/world.ts';
import type { ImageScript } from '../../api/image.ts';
import { quoted } from '../../base/shell-words.ts';
import { isMutation } from './changes.ts';
import { CommandHistory } from './command-history.ts';
import { withInput } from './input.ts';
import { lineOfFault, lineOfImage } from './lab-lines.ts';

interface PendingCommand {
  readonly at: number;
  readonly host: string;
  readonly line: string;
}

export class ScenarioRecorder implements Watcher<SwarmTypes> {
  readonly history: CommandHistory;
  readonly #isPaused: () => boolean;
  readonly #world: World<SwarmTypes>;
  /** The latest docker command. It is recorded only once it changes something. */
  #pending: PendingCommand | undefined;
  #isRegistryDown = false;
  #previous: Fault | undefined;

  /**
   * @param world a world whose machines have already been added
   * @param isPaused true while changes to the world are not the scenario's own
   */
  constructor(world: World<SwarmTypes>, history = new CommandHistory(), isPaused = () => false) {
    this.history = history;
    this.#isPaused = isPaused;
    this.#world = world;
    world.watch(this);
  }

  docker(host: string, command: string, stdin: string): void {
    const line = stdin === '' ? command : withInput(command, stdin);
    this.#pending = { at: this.#world.now, host, line };
  }

  image(name: string, script: ImageScript, on: string | undefined): void {
    this.#lab(lineOfImage(name, script, on));
  }

  converged(service: string | undefined, limit: string): void {
    this.#lab(`lab wait converged${service === undefined ? '' : ` ${quoted(service)}`} --timeout ${limit}`);
  }

  event({ kind, to, body }: SimEvent<SwarmTypes>): void {
    if (this.#isPaused()) return;
    if (kind === 'command') this.#command(to, body);
    if (kind !== 'fault') return;
    if (body.kind === 'configure') this.#configured(body.config);
    else if (isFault(body) && isReverse(body, this.#previous)) this.#previous = undefined;
    else {
      this.#previous = isFault(body) ? body : undefined;
      this.#lab(lineOfFault(body, (host) => this.#world.configOf(host).role !== 'client'));
    }
  }

  #command(host: string, body: SwarmTypes['body']): void {
    if (body.kind === 'node.write' && body.value !== undefined) {
      this.#lab(['lab volume', host, ...[body.volume, body.key, body.value].map(quoted)].join(' '));
    } else if (this.#pending !== undefined && isMutation(body)) {
      const { at, host: where, line } = this.#pending;
      this.#pending = undefined;
      this.history.add(at, where, line);
    }
  }

  #configured(config: SwarmTypes['config']): void {
    if (config.role !== 'registry' || config.state.down === this.#isRegistryDown) return;
    this.#isRegistryDown = config.state.down;
    this.#lab(`lab registry ${config.state.down ? 'down' : 'up'}`);
  }

  #lab(line: string | undefined): void {
    const [first = ''] = this.#world.hostNames().filter((name) => this.#world.configOf(name).role === 'node');
    if (line !== undefined) this.history.add(this.#world.now, first, line);
  }
}
