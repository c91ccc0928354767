import { replaceDiskResource } from '../cluster/commands/replace-disk-resource.ts';
import { stopVolumeCheck } from '../cluster/commands/stop-volume-check.ts';
import { repairVolume } from '../exchange/commands/repair-volume.ts';
import { addMountPoint } from '../windows/commands/add-mount-point.ts';
import { growArrayDisk, replaceArrayDisk } from '../windows/commands/array-disks.ts';
import { changeDriveLetter } from '../windows/commands/change-drive-letter.ts';
import { convertDisk } from '../windows/commands/convert-disk.ts';
import { convertFileSystem } from '../windows/commands/convert-file-system.ts';
import { deleteVolume } from '../windows/commands/delete-volume.ts';
import { extendVolume } from '../windows/commands/extend-volume.ts';
import { formatVolume } from '../windows/commands/format-volume.ts';
import { initialiseDisk } from '../windows/commands/initialise-disk.ts';
import { removeDriveLetter } from '../windows/commands/remove-drive-letter.ts';
import { removeMountPoint } from '../windows/commands/remove-mount-point.ts';
import { setLocalDriveLetter } from '../windows/commands/set-local-drive-letter.ts';
import { writeDiskSignature } from '../windows/commands/write-disk-signature.ts';

/** The commands for shared disks and their volumes. */
export const diskCommands = {
  initialiseDisk,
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
  extendVolume,
  writeDiskSignature,
  setLocalDriveLetter,
  replaceDiskResource,
  stopVolumeCheck,
};
