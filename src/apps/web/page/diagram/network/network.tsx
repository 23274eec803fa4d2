// The network view: the overlay networks across the machines, and one request that is followed through them.

import type { JSX } from 'preact';
import { isSuccess, type RequestTrace } from '../../../../../lab/observe/view-model/network/network-view.ts';
import { openMenu } from '../../panels/menu.tsx';
import { network, networkStage, requestChoice, shownRequest, shownStep } from '../../state/network.ts';
import { texts } from '../../texts/texts.ts';
import { moment } from '../../timeline/format-time.ts';
import { OverlayMap } from './map.tsx';
import { Steps } from './steps.tsx';
import { testRequests } from './test-requests.ts';

export function NetworkView(): JSX.Element {
  const t = texts.value.network;
  const [map, request] = [network.value, shownRequest.value];
  const offers = map === undefined ? [] : testRequests(map);
  return (
    <section class="net" aria-label={t.view}>
      <div class="net-bar">
        {request === undefined ? (
          <p>{t.noRequest}</p>
        ) : (
          <Requests all={map?.requests ?? []} shown={request} />
        )}
        {offers.length > 0 && (
          <button
            type="button"
            class="quiet"
            aria-haspopup="menu"
            onClick={(event) => openMenu(event.currentTarget, t.send, offers)}
          >
            {t.send}
          </button>
        )}
        <button
          type="button"
          class="quiet"
          aria-label={t.close}
          title={t.close}
          onClick={() => {
            networkStage.value = false;
          }}
        >
          ✕
        </button>
      </div>
      <div class="net-body">
        {map && <OverlayMap map={map} steps={request?.steps ?? []} current={shownStep.value} />}
        {request && <Steps request={request} current={shownStep.value} />}
      </div>
    </section>
  );
}

function Requests({
  all,
  shown,
}: {
  readonly all: readonly RequestTrace[];
  readonly shown: RequestTrace;
}): JSX.Element {
  const t = texts.value.network;
  return (
    <select
      class={shown.outcome === undefined || isSuccess(shown.outcome) ? '' : 'alarm'}
      aria-label={t.request}
      value={shown.id}
      onChange={({ currentTarget }) => {
        requestChoice.value = { id: currentTarget.value };
      }}
    >
      {all.toReversed().map(({ id, at, client, target, outcome }) => (
        <option key={id} value={id}>
          {`${client} → ${target} · ${t.outcome(outcome)} · ${moment(at, 3)}`}
        </option>
      ))}
    </select>
  );
}
