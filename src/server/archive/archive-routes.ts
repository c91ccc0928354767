import { promisify } from 'node:util';
import { gunzip } from 'node:zlib';
import type { FastifyInstance } from 'fastify';
import { ARCHIVE_LIMITS_MB, BYTES_PER_MB, legacyArchiveSchema } from '#classroom';
import { ownedBy } from '../accounts/access-control.ts';
import { toClassRecord } from '../class-format.ts';
import type { AnyClass } from '../class-kinds.ts';
import { deriveClassId } from '../new-class.ts';
import { type ById, HttpError } from '../requests.ts';
import type { ServerServices } from '../services.ts';
import {
  damagedArchiveError,
  parseArchiveRecords,
  readOrReject,
  requireValid,
  sha256,
} from './archive-records.ts';
import { exportRecords } from './export-records.ts';
import { convertLegacyArchive } from './legacy-archive.ts';
import { relocateRows } from './relocate-rows.ts';
import { type StoredArchive, storeArchive } from './store-archive.ts';

/** Adds the routes that export the records for an archive, and that load them again. */
export function addArchiveRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store } = services;
  app.addContentTypeParser('application/gzip', { parseAs: 'buffer' }, (_request, body, done) =>
    done(null, body),
  );

  app.get<ById>('/classes/:id/records', async ({ params }) => {
    const found = await store.classBy('id', params.id);
    if (found === null) throw new HttpError(404, 'noClass');
    return exportRecords(store, found);
  });

  app.post(
    '/archives',
    { bodyLimit: ARCHIVE_LIMITS_MB.upload * BYTES_PER_MB },
    async ({ body, instructor }) => {
      requireValid(body instanceof Buffer);
      const { root, isNew } = await loadArchive(services, await decompress(body), ownedBy(instructor));
      return { class: toClassRecord(root), isNew };
    },
  );
}

async function decompress(body: Buffer): Promise<Buffer> {
  try {
    return await promisify(gunzip)(body, { maxOutputLength: ARCHIVE_LIMITS_MB.records * BYTES_PER_MB });
  } catch (error) {
    throw error instanceof RangeError ? new HttpError(413, 'tooLong') : damagedArchiveError();
  }
}

/** Loads an archive for an owner. If they have already loaded the same content, returns that copy. */
async function loadArchive(
  services: ServerServices,
  content: Buffer,
  ownership: Pick<AnyClass, 'owner'>,
): Promise<StoredArchive> {
  const { store, courses } = services;
  const id = deriveClassId('course', ownership.owner, `archive ${sha256(content)}`);
  const existing = await store.classBy('id', id);
  if (existing !== null) return { root: existing, isNew: false };
  const value = readOrReject((): unknown => JSON.parse(content.toString()));
  const legacy = legacyArchiveSchema.safeParse(value);
  const rows = legacy.success
    ? await convertLegacyArchive(services, legacy.data)
    : readOrReject(() => parseArchiveRecords(value));
  const destination = { id, ownership, tokenOf: (seat: string) => courses.roster.tokenOf(seat) };
  const stored = await storeArchive(
    store,
    readOrReject(() => relocateRows(rows, destination)),
  );
  const { root } = stored;
  if (root.kind === 'course')
    for (const activity of root.activities) await courses.syncExamWindow(root, activity);
  return stored;
}
