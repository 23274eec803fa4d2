// The services: what is wanted.

import type { JSX } from 'preact';
import type { ServicePicture } from '../../../observe/view-model.ts';
import { deedsOfService } from '../panels/actions.ts';
import { openMenu } from '../panels/menu.tsx';
import { phone } from '../state/preferences.ts';
import { machines, swarm } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { Name } from './name.tsx';
import { colourOf, serviceMarks } from './service-colours.ts';

function silentOf(id: string): number {
  return machines.value.reduce(
    (sum, { tasks }) =>
      sum +
      tasks.filter((task) => task.service === id && task.state === 'silent' && task.wanted === 'run').length,
    0,
  );
}

/** `shop/api:4.1 → 4.2` while an update is under way. */
function imagesOf({ image, formerImage }: ServicePicture): string {
  const short = (text: string) => text.replace(/@sha256:.*/, '');
  if (formerImage === undefined || short(formerImage) === short(image)) return short(image);
  const name = short(image).slice(0, short(image).lastIndexOf(':') + 1);
  const after =
    name !== '' && short(formerImage).startsWith(name) ? short(image).slice(name.length) : short(image);
  return `${short(formerImage)} → ${after}`;
}

export function Services(): JSX.Element | null {
  const t = texts.value;
  const services = swarm.value?.services ?? [];
  if (services.length === 0 || (services.length > mostInLine && !phone.value)) return null;
  return (
    <ul class="services" aria-label={t.services}>
      {services.map((service) => {
        const mark = serviceMarks.value.get(service.id);
        const state = service.update === undefined ? '' : t.updateStates[service.update];
        return (
          <li key={service.id}>
            <button
              type="button"
              class={`svc ${colourOf(mark)}`}
              aria-haspopup="menu"
              onClick={(event) => openMenu(event.currentTarget, service.name, deedsOfService(service))}
            >
              <b class={`tile ${mark?.hatched === true ? 'hatched' : ''}`} aria-hidden="true">
                {mark?.letter}
              </b>
              <b class="cut-middle">{service.name}</b>{' '}
              <span>{t.count(service.running, service.wanted, silentOf(service.id))}</span>{' '}
              {!phone.value && <span class="image">{imagesOf(service)}</span>}
              {service.ports.map((port) => (
                <span key={port} class="port" data-port={port}>
                  :{port}
                </span>
              ))}
              {state !== '' && (
                <span class={service.update?.includes('paused') === true ? 'alarm' : ''}>{state}</span>
              )}
            </button>
          </li>
        );
      })}
    </ul>
  );
}

/** More services than these are a table at the right. */
export const mostInLine = 4;

export function ServiceTable(): JSX.Element {
  const t = texts.value;
  return (
    <table class="counts">
      <caption class="label">{t.services}</caption>
      <tbody>
        {(swarm.value?.services ?? []).map((service) => {
          const mark = serviceMarks.value.get(service.id);
          const state = service.update === undefined ? '' : t.updateStates[service.update];
          return (
            <tr key={service.id}>
              <td>
                <span class={`tile ${colourOf(mark)}`} aria-hidden="true">
                  {mark?.letter}
                </span>
              </td>
              <td>
                <button
                  type="button"
                  class="of-machine"
                  aria-haspopup="menu"
                  onClick={(event) => openMenu(event.currentTarget, service.name, deedsOfService(service))}
                >
                  <Name text={service.name} />
                </button>
              </td>
              <td>{t.count(service.running, service.wanted, 0)}</td>
              <td class={service.update?.includes('paused') === true ? 'alarm' : ''}>
                <span class="image">{state === '' ? imagesOf(service) : state}</span>
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
