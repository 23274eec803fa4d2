// The read-only queries of a `World` (world.ts) about its hosts, disks, links and firewalls.

import { type AddressBook, addressBook } from './addresses.ts';
import type { Program } from './context.ts';
import { type Disk, type DiskContent, diskContent } from './disk.ts';
import type { WorldTypes } from './event.ts';
import type { LinkSettings } from './fault.ts';
import { admits, disabledFirewall, type Firewall } from './firewall.ts';
import type { Host } from './host.ts';
import { HostCache, type HostEntry } from './host-cache.ts';
import type { Network } from './network.ts';

export class WorldView<T extends WorldTypes> {
  protected readonly program: Program<T>;
  protected readonly hosts = new Map<string, Host<T>>();
  readonly addresses: AddressBook;
  protected readonly network: Network;
  protected readonly hostCache: HostCache<T>;

  protected constructor(program: Program<T>, network: Network) {
    this.program = program;
    this.network = network;
    this.addresses = addressBook(program, this.hosts);
    this.hostCache = new HostCache(this.hosts, network);
  }

  get hostCount(): number {
    return this.hosts.size;
  }

  hasHost(name: string): boolean {
    return this.hosts.has(name);
  }

  hostNames(): readonly string[] {
    return [...this.hosts.keys()];
  }

  /** The live record of a host, which callers must not change. */
  hostOf(name: string): Readonly<Host<T>> {
    return this.hostEntry(name).host;
  }

  /** Whether a host is syncing something to its disk. */
  isWriting(host: string): boolean {
    return this.hostOf(host).disk.syncs.some((writes) => writes > 0);
  }

  /** The volatile state of a host, which callers must not change; undefined while the host is down. */
  stateOf(host: string): T['state'] | undefined {
    return this.hostOf(host).state;
  }

  configOf(host: string): T['config'] {
    return this.hostOf(host).config;
  }

  diskOf(host: string): DiskContent<T['record']> {
    return diskContent(this.hostOf(host).disk);
  }

  /** The live disk of a host, which callers must not change. Unlike `diskOf`, it shows what is synced. */
  diskStateOf(host: string): Readonly<Disk<T['record']>> {
    return this.hostOf(host).disk;
  }

  bootsOf(host: string): number {
    return this.hostOf(host).boots;
  }

  isUp(host: string): boolean {
    return this.hostOf(host).up;
  }

  /** Whether the machine is on, although its program has exited and `isUp` is false. */
  hasExited(host: string): boolean {
    return this.hostOf(host).exited === true;
  }

  /** Whether a host that is not up will start again by itself. */
  willRestart(host: string): boolean {
    return this.hostOf(host).restartAt !== undefined;
  }

  isPaused(host: string): boolean {
    return this.hostOf(host).paused;
  }

  /** Whether a cut would stop a message that is sent now from one host to the other. */
  isCut(from: string, to: string): boolean {
    return this.network.isCut(from, to);
  }

  hasCutLink(): boolean {
    return this.network.hasCutLink();
  }

  linkOf(from: string, to: string): LinkSettings {
    return this.network.settingsOf(from, to);
  }

  /**
   * Whether a firewall drops what arrives at a host on a port, such as `2377/tcp`.
   * @param from the sending host. Without it, the result says whether traffic from all hosts is dropped
   */
  isClosed(host: string, port: string, from?: string): boolean {
    const { closed } = this.hostOf(host);
    // The size comes first, because a lookup would hash the port's text for every request.
    return (closed.size > 0 && closed.has(port)) || !this.admits(this.firewallOf(host), host, port, from);
  }

  /** The state of `host`, if it is up and `from` could ask for it at `port` now. */
  peek(from: string, host: string, port: string): T['state'] | undefined {
    if (!this.hasHost(host) || this.isCut(from, host) || this.isCut(host, from)) return undefined;
    return this.isPaused(host) || this.isClosed(host, port, from) ? undefined : this.stateOf(host);
  }

  firewallOf(host: string): Firewall {
    return this.hostOf(host).firewall ?? disabledFirewall;
  }

  /** Whether `firewall` would admit a connection to `host`. `port` and `from` are as in `isClosed`. */
  admits(firewall: Firewall, host: string, port: string, from?: string): boolean {
    if (!firewall.enabled) return true;
    const address = (name: string): string => this.program.addressOf?.(this.configOf(name)) ?? '';
    return admits(firewall, port, from && address(from), address(host));
  }

  protected hostEntry(name: string): HostEntry<T> {
    const site = this.hostCache.find(name);
    if (site === undefined) throw new Error(`there is no host ${name}`);
    return site;
  }
}
