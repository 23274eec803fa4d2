// Says why a log is empty, once for each image.

import { type Endpoint, unsimulatedLogHeader } from '../../simulation/engine/http.ts';
import { buildOf } from '../../simulation/model/images/known-images.ts';
import { quoted } from '../base/shell-words.ts';

export class EmptyLogs {
  readonly #explained = new Set<string>();

  /** The endpoint, with a message to `err` for a log whose program is not simulated. */
  explaining(endpoint: Endpoint, err: (text: string) => void): Endpoint {
    const explained = this.#explained;
    return {
      *request(request) {
        const response = yield* endpoint.request(request);
        const image = response.headers.get(unsimulatedLogHeader);
        if (image === undefined || explained.has(image)) return response;
        explained.add(image);
        const remedy =
          buildOf(image)?.requestLog === undefined
            ? `; \`lab image ${quoted(image)} --log TEXT\` gives new containers some`
            : ', apart from a line for each request of curl or wget';
        err(`swarmlab: the log is empty because the output of ${image} is not simulated${remedy}\n`);
        return response;
      },
    };
  }
}
