// The variables that settings give to a workload, such as `PAUSE=30`, and what the workload has done with them.

import type { Feature } from './features.ts';

interface GivenVariable {
  readonly value: string;
  isRead: boolean;
  /** The workload's own value, which the setting has replaced. */
  replaced?: string;
  /** The first later assignment that has undone the setting. */
  overriddenBy?: string;
}

export class VariableSettings implements Feature {
  readonly given = new Map<string, GivenVariable>();
  /** The names that the workload has looked up. They are kept only if there is a setting. */
  readonly readNames = new Set<string>();
  /** The text of the workload, which also names the variables that only other runs read. */
  source = '';

  add(variables: ReadonlyMap<string, string>): void {
    for (const [name, value] of variables) this.given.set(name, { value, isRead: false });
  }

  continueFrom(original: VariableSettings): void {
    this.add(original.values);
  }

  get values(): ReadonlyMap<string, string> {
    return new Map(Array.from(this.given, ([name, { value }]) => [name, value]));
  }

  /** Records a read. @param value the value found, which may not be the setting's, as in a shell on another machine */
  onRead(name: string, value: unknown): void {
    if (this.given.size === 0) return;
    this.readNames.add(name);
    const variable = this.given.get(name);
    if (variable !== undefined && variable.value === value) variable.isRead = true;
  }

  /** The value of the setting, or undefined without one. */
  read(name: string): string | undefined {
    const value = this.given.get(name)?.value;
    this.onRead(name, value);
    return value;
  }

  /**
   * The value that an assignment of the workload stores. A setting replaces the value with which the workload starts:
   * the one that it assigns before its first read, or takes from an env file. A later change wins, so in `TAG=1;
   * deploy; TAG=2; deploy` the setting `TAG=0` replaces only the 1.
   * @param location the file and line of the assignment
   */
  assigned(name: string, value: string, isFromFile: boolean, location = 'a later command'): string {
    const variable = this.given.get(name);
    if (variable === undefined || value === variable.value) return value;
    const { isRead, replaced } = variable;
    if (!isRead || value === replaced || (isFromFile && replaced === undefined)) {
      variable.replaced = value;
      return variable.value;
    }
    variable.overriddenBy ??= location;
    return value;
  }

  /** Wraps the environment of a program, so that each variable that the program looks up counts as read. */
  watched(env: Map<string, string>): Map<string, string> {
    if (this.given.size === 0) return env;
    const get = (name: string): string | undefined => {
      const value = Map.prototype.get.call(env, name);
      this.onRead(name, value);
      return value;
    };
    return Object.assign(env, { get });
  }
}
