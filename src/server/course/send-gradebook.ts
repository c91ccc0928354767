import { Readable } from 'node:stream';
import type { FastifyReply } from 'fastify';
import type { Gradebook } from '#classroom';
import { yieldIfBusy } from '../event-loop.ts';

/** Yields the gradebook as JSON, one row at a time. The largest one has tens of megabytes. */
async function* serializeGradebook({ rows, ...others }: Gradebook): AsyncGenerator<string> {
  yield `${JSON.stringify(others).slice(0, -1)},"rows":[`;
  for (const [index, row] of rows.entries()) {
    yield `${index > 0 ? ',' : ''}${JSON.stringify(row)}`;
    await yieldIfBusy();
  }
  yield ']}';
}

export const sendGradebook = (reply: FastifyReply, gradebook: Gradebook): FastifyReply =>
  reply
    .type('application/json; charset=utf-8')
    .send(Readable.from(serializeGradebook(gradebook), { objectMode: false }));
