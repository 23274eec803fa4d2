// The services: how many tasks really run, what Docker reports where it differs, and the progress of updates.

import type { JSX } from 'preact';
import type { ServiceViewModel } from '../../../../lab/observe/view-model/view-model.ts';
import { serviceActions } from '../panels/actions.ts';
import { menuOpener } from '../panels/menu.tsx';
import { Term } from '../panels/term.tsx';
import { lessonView, namedClass } from '../state/lesson.ts';
import { phone } from '../state/preferences.ts';
import { presentation } from '../state/presentation.ts';
import { marks, now } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { second } from '../timeline/format-time.ts';
import { managersAnswer } from './belief.ts';
import { Name, withoutStack } from './name.tsx';
import { NetworkButton } from './network/open.tsx';
import { Version } from './registry.tsx';
import { colourOf, serviceMarks } from './service-colours.ts';
import { services as allServices } from './swarms.ts';

/** `shop/api:4.1 → 4.2` while an update is in progress. */
function imagesOf({ image, formerImage }: ServiceViewModel): string {
  const short = (text: string) => text.replace(/@sha256:.*/, '');
  if (formerImage === undefined || short(formerImage) === short(image)) return short(image);
  const name = short(image).slice(0, short(image).lastIndexOf(':') + 1);
  const after =
    name !== '' && short(formerImage).startsWith(name) ? short(image).slice(name.length) : short(image);
  return `${short(formerImage)} → ${after}`;
}

/** With more services than this, or with many machines, the side panel lists the services in a table. */
export const maxInline = 8;
/** With more services than this, an image is shown only while it is being replaced. */
const maxWithImages = 3;

export function Services({
  services,
}: {
  readonly services: readonly ServiceViewModel[];
}): JSX.Element | null {
  const t = texts.value;
  if (services.length === 0 || (allServices.value.length > maxInline && !phone.value)) return null;
  const sorted = services.toSorted(
    (a, b) => (a.stack ?? '').localeCompare(b.stack ?? '') || a.name.localeCompare(b.name),
  );
  return (
    <ul class="services" aria-label={t.services}>
      {sorted.map((service, i) => {
        const { stack } = service;
        const showsImage =
          !phone.value && (services.length <= maxWithImages || service.formerImage !== undefined);
        return (
          <li key={service.id}>
            {(i === 0 || stack !== sorted[i - 1]?.stack) && (
              <span class="group">
                {stack === undefined ? (
                  <Term of="service">{t.services}</Term>
                ) : (
                  <Term of="stack">{t.stackNamed(stack)}</Term>
                )}
              </span>
            )}
            <ServiceButton
              service={service}
              showsMode={services.length <= maxWithImages}
              showsImage={showsImage}
            />
          </li>
        );
      })}
      <NetworkButton services={services} />
    </ul>
  );
}

interface ServiceProps {
  readonly service: ServiceViewModel;
  readonly showsMode: boolean;
  readonly showsImage: boolean;
}

export function ServiceButton({ service, showsMode, showsImage }: ServiceProps): JSX.Element {
  const t = texts.value;
  const mark = serviceMarks.value.get(service.id);
  return (
    <button
      type="button"
      class={`svc ${colourOf(mark)} ${namedClass(service.name)}`}
      title={`${service.name}, ${imagesOf(service)}`}
      {...menuOpener(service.name, () => serviceActions(service.id))}
    >
      <b class="tile" aria-hidden="true">
        {mark?.letter}
      </b>
      <b>{withoutStack(service.name, service)}</b> <Count service={service} />{' '}
      {service.mode === 'global' && showsMode && <span>{t.global}</span>}
      {showsImage && <span class="image">{imagesOf(service)}</span>}
      <Version image={service.image} digest={service.digest} />
      {service.ports.map((port) => (
        <span key={port} class="port" data-port={port}>
          :{port}
        </span>
      ))}{' '}
      <Update service={service} />
      <LastDowntime service={service} />
    </button>
  );
}

function Count({ service }: { readonly service: ServiceViewModel }): JSX.Element {
  const t = texts.value;
  const { running, wanted, believed, completed } = service;
  if (completed !== undefined) return <span>{t.completed(...completed)}</span>;
  return (
    <>
      <span class={running === 0 && wanted > 0 ? 'alarm' : ''}>{t.count(running, wanted)}</span>{' '}
      {believed !== undefined && (
        <span class="belief">
          {(presentation.value && managersAnswer.value ? t.listed : t.managersBelieve)(...believed)}
        </span>
      )}
    </>
  );
}

/** How long a downtime is shown after it has ended. */
const downtimeShown = 30 * second;

/** Shows the last downtime for a while, because a short one is easy to miss and leaves no other trace. */
function LastDowntime({ service }: { readonly service: ServiceViewModel }): JSX.Element | null {
  const last = marks.value.downtimes?.findLast(
    (each) => each.service === service.name && each.to <= now.value,
  );
  if (last === undefined || service.running === 0 || now.value - last.to > downtimeShown) return null;
  // In a lesson, hide the downtime of an earlier step, which would contradict the current step's text.
  if (last.to < (lessonView.value?.state.startedAt ?? 0)) return null;
  return <span class="downtime">{texts.value.wasDown(last.to - last.from)}</span>;
}

function Update({
  service: { update, updated, wanted },
}: {
  readonly service: ServiceViewModel;
}): JSX.Element | null {
  const t = texts.value;
  if (update === undefined || update === 'completed') return null;
  return (
    <span class={`update ${update.endsWith('paused') ? 'alarm' : ''}`}>
      {updated !== undefined && (
        <i class="meter" style={{ '--done': Math.min(1, updated / Math.max(1, wanted)) }} />
      )}
      {t.updateStates[update]}
      {updated !== undefined &&
        `${t.comma}${(update.startsWith('rollback') ? t.rolledBackCount : t.updatedCount)(updated, wanted)}`}
    </span>
  );
}

export function ServiceTable(): JSX.Element {
  return (
    <table class="counts">
      <caption class="label">{texts.value.services}</caption>
      <tbody>
        {allServices.value.map((service) => (
          <ServiceRow key={service.id} service={service} />
        ))}
      </tbody>
    </table>
  );
}

/** The count keeps its width. The image is cut first, and then the name. */
function ServiceRow({ service }: { readonly service: ServiceViewModel }): JSX.Element {
  const mark = serviceMarks.value.get(service.id);
  return (
    <tr>
      <td>
        <span class={`tile ${colourOf(mark)}`} aria-hidden="true">
          {mark?.letter}
        </span>
      </td>
      <td>
        <div class="named">
          <button
            type="button"
            class="of-machine"
            {...menuOpener(service.name, () => serviceActions(service.id))}
          >
            <Name text={service.name} />
          </button>
          <span class="image">{imagesOf(service)}</span>
        </div>
        <Update service={service} />
      </td>
      <td>
        <Count service={service} />
      </td>
    </tr>
  );
}
