// The state that features keep in a session, outside its world. Each feature declares a class beside its own code, and
// asks the session for the instance. So the session copies every feature without a list of them.

export interface Feature {
  /** Set if the state describes the world, so that a copy of only the world gets it too. */
  readonly isAboutWorld?: true;
  /** Takes over the state that the feature has in the session of which this one is a copy. */
  continueFrom(original: this): void;
  onWorldReplaced?(): void;
}

export type FeatureClass<Owner, T extends Feature = Feature> = new (owner: Owner) => T;

export class Features<Owner> {
  readonly #owner: Owner;
  readonly #byClass = new Map<FeatureClass<Owner>, Feature>();

  constructor(owner: Owner) {
    this.#owner = owner;
  }

  /** The instance of a feature. It is created at its first use. */
  get<T extends Feature>(featureClass: FeatureClass<Owner, T>): T {
    const existing = this.#byClass.get(featureClass);
    if (existing instanceof featureClass) return existing;
    const created = new featureClass(this.#owner);
    this.#byClass.set(featureClass, created);
    return created;
  }

  onWorldReplaced(): void {
    for (const feature of this.#byClass.values()) feature.onWorldReplaced?.();
  }

  continueFrom(original: Features<Owner>, scope: 'world' | 'session'): void {
    for (const [featureClass, feature] of original.#byClass)
      if (scope === 'session' || feature.isAboutWorld) this.get(featureClass).continueFrom(feature);
  }
}
