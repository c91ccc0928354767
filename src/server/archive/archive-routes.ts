import { subtle } from 'node:crypto';
import { Readable } from 'node:stream';
import { promisify } from 'node:util';
import { gunzip } from 'node:zlib';
import type { FastifyInstance } from 'fastify';
import { classRoutes } from '#api';
import { ARCHIVE_LIMITS_MB, BYTES_PER_MB } from '#classroom';
import { ownedBy } from '../accounts/access-control.ts';
import { toClassRecord } from '../classes/class-format.ts';
import type { AnyClass } from '../classes/class-kinds.ts';
import { deriveClassId } from '../classes/new-class.ts';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import type { ServerServices } from '../services.ts';
import {
  type ArchiveRows,
  damagedArchiveError,
  parseArchiveRecords,
  readOrReject,
  requireValid,
  serializeArchiveRecords,
} from './archive-records.ts';
import { exportRecords } from './export-records.ts';
import { convertLegacyArchive, parseLegacyArchive } from './legacy-archive.ts';
import { parseLargeJson } from './parse-large-json.ts';
import { relocateRows } from './relocate-rows.ts';
import { type StoredArchive, storeArchive } from './store-archive.ts';

/** Adds the routes that export the records for an archive, and that load them again. */
export function addArchiveRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store } = services;
  app.addContentTypeParser('application/gzip', { parseAs: 'buffer' }, (_request, body, done) =>
    done(null, body),
  );

  addRoute(app, classRoutes.exportRecords, async ({ reply, params }) => {
    const found = await store.classBy('id', params.id);
    if (found === null) throw new HttpError(404, 'noClass');
    const chunks = serializeArchiveRecords(await exportRecords(store, found));
    reply.type('application/json; charset=utf-8');
    return Readable.from(chunks, { objectMode: false });
  });

  addRoute(app, classRoutes.loadArchive, async ({ request, instructor }) => {
    const { body } = request;
    requireValid(body instanceof Buffer);
    const { root, isNew } = await loadArchive(services, await decompress(body), ownedBy(instructor));
    return { class: toClassRecord(root), isNew };
  });
}

async function decompress(body: Buffer): Promise<Buffer<ArrayBuffer>> {
  try {
    return await promisify(gunzip)(body, { maxOutputLength: ARCHIVE_LIMITS_MB.records * BYTES_PER_MB });
  } catch (error) {
    throw error instanceof RangeError ? new HttpError(413, 'tooLong') : damagedArchiveError();
  }
}

async function readRows(services: ServerServices, content: Buffer): Promise<ArchiveRows> {
  const value = await readOrReject(() => parseLargeJson(content));
  const legacy = await readOrReject(() => parseLegacyArchive(value));
  return legacy === null
    ? readOrReject(() => parseArchiveRecords(value))
    : convertLegacyArchive(services, legacy);
}

/** Loads an archive for an owner. If they have already loaded the same content, returns that copy. */
async function loadArchive(
  services: ServerServices,
  content: Buffer<ArrayBuffer>,
  ownership: Pick<AnyClass, 'owner'>,
): Promise<StoredArchive> {
  const { store, courses } = services;
  const digest = Buffer.from(await subtle.digest('SHA-256', content)).toString('hex');
  const id = deriveClassId('course', ownership.owner, `archive ${digest}`);
  const existing = await store.classBy('id', id);
  if (existing !== null) return { root: existing, isNew: false };
  // A load that fills the disk would stop every class. Indexes take up to as much room as the rows.
  await store.database.requireSpace(2 * content.length);
  const destination = { id, ownership, keyOf: (seat: string) => courses.roster.keyOf(seat) };
  const rows = await readRows(services, content);
  const stored = await storeArchive(store, await readOrReject(() => relocateRows(rows, destination)));
  const { root } = stored;
  if (root.kind === 'course')
    for (const activity of root.activities) await courses.syncExamWindow(root, activity);
  return stored;
}
