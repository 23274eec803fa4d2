// The registry, and the versions of its images that services, tasks and machines have.

import { computed } from '@preact/signals';
import type { JSX } from 'preact';
import type { RegistryViewModel, ShortDigest } from '../../../../lab/observe/view-model/view-model.ts';
import { Term } from '../panels/term.tsx';
import { swarm } from '../state/world.ts';
import { texts } from '../texts/texts.ts';

let previous: RegistryViewModel | undefined;

/** The same object while the registry has not changed, so that cards are not redrawn with every frame. */
const registry = computed(() => {
  const next = swarm.value?.registry;
  if (JSON.stringify(next) !== JSON.stringify(previous)) previous = next;
  return previous;
});

export function Registry(): JSX.Element | null {
  const t = texts.value;
  if (registry.value === undefined) return null;
  const { isDown, images } = registry.value;
  return (
    <ul class="chips registry" aria-label={t.registry}>
      <li>
        <Term of="registry">{t.registry}</Term> {isDown && <b class="alarm">{t.registryDown}</b>}
      </li>
      {images.map(({ name, digest }) => (
        <li key={name} class="chip">
          <b>{name}</b>{' '}
          {digest === undefined ? <span class="alarm">{t.notPushed}</span> : <Digest digest={digest} />}
        </li>
      ))}
    </ul>
  );
}

interface VersionProps {
  readonly image: string;
  readonly digest: ShortDigest | undefined;
}

/** The digest of an image, if the registry lists its tag. */
export function Version({ image, digest }: VersionProps): JSX.Element | null {
  const isListed = registry.value?.images.some(({ name }) => name === image);
  return isListed && digest !== undefined ? <Digest digest={digest} /> : null;
}

/** A digest that no tag of the registry points to is marked. */
export function Digest({ digest }: { readonly digest: ShortDigest }): JSX.Element {
  const t = texts.value;
  const isCurrent = registry.value?.images.some((image) => image.digest === digest);
  return (
    <code class={`digest ${isCurrent ? 'current' : ''}`} title={isCurrent ? undefined : t.otherVersion}>
      @{digest}
      {!isCurrent && <span class="unseen">{` ${t.otherVersion}`}</span>}
    </code>
  );
}
