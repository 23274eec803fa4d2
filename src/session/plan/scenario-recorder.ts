// What a scenario does, as the lines of a plan: its docker commands as it typed them, and what it did to machines, links and images.

import { quoted } from '../../base/shell-words.ts';
import type { SwarmTypes } from '../../cluster/types.ts';
import type { ImageScript } from '../../lab/image.ts';
import type { SimEvent } from '../../sim/event.ts';
import type { Watcher, World } from '../../sim/world.ts';
import { isDeed } from './changes.ts';
import { withInput } from './input.ts';
import { lineOfFault, lineOfImage } from './lab-lines.ts';
import { TypedLines } from './typed-lines.ts';

interface Asked {
  readonly at: number;
  readonly host: string;
  readonly line: string;
}

export class ScenarioRecorder implements Watcher<SwarmTypes> {
  readonly typed = new TypedLines();
  readonly #world: World<SwarmTypes>;
  /** A docker command that has changed nothing yet. */
  #asked: Asked | undefined;
  #isRegistryDown = false;
  /** The way back of a link has the same settings: one line says both. */
  #wayBack = '';

  /** @param world whose machines are there already */
  constructor(world: World<SwarmTypes>) {
    this.#world = world;
    world.watch(this);
  }

  docker(host: string, command: string, stdin: string): void {
    const line = stdin === '' ? command : withInput(command, stdin);
    this.#asked = { at: this.#world.now, host, line };
  }

  image(name: string, script: ImageScript, on: string | undefined): void {
    this.#lab(lineOfImage(name, script, on));
  }

  event({ kind, to, body }: SimEvent<SwarmTypes>): void {
    if (kind === 'command') this.#command(to, body);
    if (kind !== 'fault') return;
    if (body.kind === 'configure') this.#configured(body.config);
    else if (body.kind === 'link' && this.#wayBack === `${body.from}/${body.to}`) this.#wayBack = '';
    else {
      this.#wayBack = body.kind === 'link' ? `${body.to}/${body.from}` : '';
      this.#lab(lineOfFault(body, (host) => this.#world.configOf(host).role !== 'client'));
    }
  }

  #command(host: string, body: SwarmTypes['body']): void {
    if (body.kind === 'node.write') {
      this.#lab(['lab volume', host, ...[body.volume, body.key, body.value].map(quoted)].join(' '));
    } else if (this.#asked !== undefined && isDeed(body)) {
      const { at, host: where, line } = this.#asked;
      this.#asked = undefined;
      this.typed.add(at, where, line);
    }
  }

  #configured(config: SwarmTypes['config']): void {
    if (config.role !== 'registry' || config.state.down === this.#isRegistryDown) return;
    this.#isRegistryDown = config.state.down;
    this.#lab(`lab registry ${config.state.down ? 'down' : 'up'}`);
  }

  #lab(line: string | undefined): void {
    const [first = ''] = this.#world.hostNames().filter((name) => this.#world.configOf(name).role === 'node');
    if (line !== undefined) this.typed.add(this.#world.now, first, line);
  }
}
