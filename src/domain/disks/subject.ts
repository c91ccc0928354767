import type { Subject } from '../core/subject.ts';
import { addMountPoint } from './commands/add-mount-point.ts';
import { enableArrayDisk, growArrayDisk, replaceArrayDisk } from './commands/array-disks.ts';
import { changeDriveLetter } from './commands/change-drive-letter.ts';
import { convertDisk } from './commands/convert-disk.ts';
import { convertFileSystem } from './commands/convert-file-system.ts';
import { createPartition } from './commands/create-partition.ts';
import { deleteVolume } from './commands/delete-volume.ts';
import { extendVolume } from './commands/extend-volume.ts';
import { finishFormatVolume, formatVolume } from './commands/format-volume.ts';
import { initialiseDisk } from './commands/initialise-disk.ts';
import { removeDriveLetter } from './commands/remove-drive-letter.ts';
import { removeMountPoint } from './commands/remove-mount-point.ts';
import { finishRepairVolume, repairVolume } from './commands/repair-volume.ts';
import { setLocalDriveLetter } from './commands/set-local-drive-letter.ts';
import { writeDiskSignature } from './commands/write-disk-signature.ts';

/** Operations on shared disks and volumes, which can affect the cluster and the databases on them. */
export const disksSubject = {
  commands: {
    initialiseDisk,
    createPartition,
    formatVolume,
    changeDriveLetter,
    removeDriveLetter,
    addMountPoint,
    removeMountPoint,
    deleteVolume,
    convertDisk,
    convertFileSystem,
    repairVolume,
    growArrayDisk,
    replaceArrayDisk,
    enableArrayDisk,
    extendVolume,
    writeDiskSignature,
    setLocalDriveLetter,
  },
  jobs: { formatVolume: finishFormatVolume, repairVolume: finishRepairVolume },
} satisfies Subject;
