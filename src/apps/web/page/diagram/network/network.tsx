// The network view: the overlay networks across the machines, and the requests that pass through them.

import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type {
  NetworkMap,
  NetworkViewModel,
  RequestTrace,
} from '../../../../../lab/observe/view-model/network/network-view.ts';
import {
  hasFailed,
  mainRequest,
  outboundSteps,
  outcomeLines,
} from '../../../../../lab/observe/view-model/network/summary.ts';
import type { Action } from '../../panels/actions.ts';
import { menuOpener } from '../../panels/menu.tsx';
import {
  isPacketMoving,
  network,
  networkStage,
  requestChoice,
  shownRequest,
  shownStep,
  stepRequests,
} from '../../state/network.ts';
import { prefersReducedMotion } from '../../state/preferences.ts';
import { isCaptioned, subjects } from '../../state/subject.ts';
import { machines } from '../../state/world.ts';
import { texts } from '../../texts/texts.ts';
import { moment } from '../../timeline/format-time.ts';
import { services } from '../swarms.ts';
import { type Focus, focusedMap, focusOf } from './focus.ts';
import { OverlayMap } from './map.tsx';
import { Steps } from './steps.tsx';

/** The most test requests of each kind that the view offers to send. */
const maxOffers = 3;

export function NetworkView(): JSX.Element {
  const [model, focus] = [network.value, isCaptioned.value ? focusOf(subjects.value) : undefined];
  return (
    <section
      class={`net ${focus ? 'focused' : ''} ${focus && isPacketMoving.value ? 'moving' : ''}`}
      aria-label={texts.value.network.view}
    >
      {model && (focus ? <Subject model={model} focus={focus} /> : <Explorer model={model} />)}
    </section>
  );
}

interface SubjectProps {
  readonly model: NetworkViewModel;
  readonly focus: Focus;
}

/** The map for a lesson step: all of the step's requests at once, and only the places that they involve. */
function Subject({ model, focus }: SubjectProps): JSX.Element {
  const t = texts.value.network;
  const [replays, setReplays] = useState(0);
  const requests = focus.showsRequests ? stepRequests.value : [];
  const main = mainRequest(requests);
  const ordered = [main ?? [], requests.filter((each) => each !== main)].flat();
  const paths = ordered.map(({ steps }) => outboundSteps(steps));
  return (
    <>
      <OverlayMap
        map={focusedMap(model, paths.flat(), focus)}
        paths={paths}
        counts={ordered.map(({ count = 0 }) => count)}
        current={undefined}
        focus={focus}
        motionKey={`${main?.id} ${replays}`}
      />
      {main !== undefined && (
        <div class="net-bar">
          <ul class="net-outcomes" aria-label={t.outcomes}>
            {outcomeLines(requests).map(({ title, request }) => (
              <li key={request.id} class={hasFailed(request) ? 'alarm' : ''}>
                {title}: <b>{texts.value.networkLabels.outcome(request.outcome)}</b>
              </li>
            ))}
          </ul>
          {!prefersReducedMotion.value && (
            <button type="button" class="quiet" onClick={() => setReplays(replays + 1)}>
              {t.replay}
            </button>
          )}
        </div>
      )}
    </>
  );
}

/** The whole map, with one request that the user follows step by step. */
function Explorer({ model }: { readonly model: NetworkViewModel }): JSX.Element {
  const t = texts.value.network;
  const [request, step] = [shownRequest.value, shownStep.value];
  const offers = testRequests(model);
  const close = () => {
    networkStage.value = false;
  };
  return (
    <>
      <div class="net-bar">
        {request === undefined ? <p>{t.noRequest}</p> : <Requests all={model.requests} shown={request} />}
        {offers.length > 0 && (
          <button type="button" class="quiet" {...menuOpener(t.send, () => offers)}>
            {t.send}
          </button>
        )}
        <button type="button" class="quiet" aria-label={t.close} title={t.close} onClick={close}>
          ✕
        </button>
      </div>
      <div class="net-body">
        <OverlayMap
          map={model}
          paths={request === undefined ? [] : [request.steps]}
          current={step}
          focus={undefined}
          motionKey={`${request?.id} ${step}`}
        />
        {request && <Steps request={request} current={step} />}
      </div>
    </>
  );
}

function Requests({
  all,
  shown,
}: {
  readonly all: readonly RequestTrace[];
  readonly shown: RequestTrace;
}): JSX.Element {
  return (
    <select
      class={hasFailed(shown) ? 'alarm' : ''}
      aria-label={texts.value.network.request}
      value={shown.id}
      onChange={({ currentTarget }) => {
        requestChoice.value = { id: currentTarget.value };
      }}
    >
      {all.toReversed().map(({ id, at, client, target, outcome }) => (
        <option key={id} value={id}>
          {`${client} → ${target} · ${texts.value.networkLabels.outcome(outcome)} · ${moment(at, 3)}`}
        </option>
      ))}
    </select>
  );
}

/** One request each: to a published port, and from a task to a service by its name. */
function testRequests({ containers, overlays }: NetworkMap): readonly Action[] {
  const t = texts.value.network;
  const once = 'lab load --for 50ms';
  const fromOutside = services.value.flatMap(({ id, ports: [port] }) => {
    const able = machines.value.filter(({ truth }) => truth === 'on');
    const hasTask = (name: string) =>
      containers.some(({ host, serviceId }) => host === name && serviceId === id);
    const isOpen = able.filter(({ ports = [] }) => ports.some((each) => each.port === port));
    // The mesh shows best on a machine that has no task of the service.
    const machine = isOpen.find(({ name }) => !hasTask(name)) ?? isOpen[0];
    if (machine === undefined) return [];
    const target = `${machine.name}:${port}`;
    return [{ what: t.fromOutside(target), line: `${once} ${target}` }];
  });
  const named = overlays.flatMap((overlay) =>
    overlay.isIngress ? [] : overlay.services.map(({ name }) => name),
  );
  const fromInside = services.value.flatMap(({ id, name, mode }) => {
    const task = containers.find(({ serviceId }) => serviceId === id);
    if (task === undefined) return [];
    // A machine may have the name of a service, but not that of a task.
    const from = mode === 'replicated' ? task.name : name;
    return [...new Set(named)]
      .filter((other) => other !== name)
      .map((other) => ({ what: t.fromTask(from, other), line: `${once} --from ${from} ${other}` }));
  });
  return [...fromOutside.slice(0, maxOffers), ...fromInside.slice(0, maxOffers)];
}
