// Says why a log is empty, once for each image.

import { type Endpoint, unsimulatedLogHeader } from '../../simulation/engine/http.ts';
import { buildOf } from '../../simulation/model/images/known-images.ts';
import type { Omission } from '../../simulation/model/not-simulated.ts';
import { quoted } from '../base/shell-words.ts';

export class EmptyLogs {
  readonly #explained = new Set<string>();

  /** The endpoint, with a call of `onEmpty` for a log whose program is not simulated. */
  explaining(endpoint: Endpoint, onEmpty: (omission: Omission) => void): Endpoint {
    const explained = this.#explained;
    return {
      *request(request) {
        const response = yield* endpoint.request(request);
        const image = response.headers.get(unsimulatedLogHeader);
        if (image === undefined || explained.has(image)) return response;
        explained.add(image);
        const what = `the log is empty because the output of ${image} is not simulated`;
        onEmpty(
          buildOf(image)?.requestLog === undefined
            ? {
                what,
                remedy: `\`lab image ${quoted(image)} --log TEXT\` gives new containers some`,
                subject: image,
              }
            : { what: `${what}, apart from a line for each request of curl or wget`, subject: image },
        );
        return response;
      },
    };
  }
}
