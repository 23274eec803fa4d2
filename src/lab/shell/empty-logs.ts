// Tells the user, once for each image, that a container's log is empty because its program is not simulated.

import { type Endpoint, unsimulatedLogHeader } from '../../simulation/engine/http.ts';
import { buildOf } from '../../simulation/model/images/known-images.ts';
import type { Omission } from '../../simulation/model/not-simulated.ts';
import { quoted } from '../base/shell-words.ts';

export class EmptyLogs {
  readonly #explained = new Set<string>();

  /** Wraps an engine's endpoint, so that `onEmpty` is called when it returns the first such log of an image. */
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
