import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { describeReason } from '#content';
import type { Disk, World } from '#domain';
import { findRebuild, getRaidState, hasRaidSet, rows, volumeAccessPath } from '#domain/selectors';
import { formatNumber, translate } from '#i18n';
import { CodeText } from '../../../shell/code-text.tsx';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { ConfirmDialog } from '../../../shell/controls/dialog.tsx';
import { InputField } from '../../../shell/controls/field.tsx';
import { Form } from '../../../shell/controls/form.tsx';
import { formatProgress } from '../../rack-room/part-text.ts';
import { LunMask } from './lun-masks.tsx';
import type { DeviceSectionProps } from './section-props.ts';

const GIGABYTE_MB = 1024;

interface LunListProps extends DeviceSectionProps {
  /** Asks for confirmation before the LUN with this number is re-created. */
  readonly onRecreate: (disk: number) => void;
}

/** Manages a storage array: its cache battery (H-40), and each LUN's status, size and mask. */
export function LunList(props: LunListProps) {
  const { t } = useTranslation('room');
  const disks = rows(props.world, 'disk').filter(({ array }) => array === props.device.id);
  const isCacheDisabled = props.device.cacheDisabled === true;
  const outage = ({ removed: 'Removed', charging: 'Charging', failed: 'Failed' } as const)[
    props.device.cacheBattery ?? 'failed'
  ];
  return (
    <section className="parts-section" aria-labelledby="disks-title">
      <h3 id="disks-title">{t('parts.disksTitle')}</h3>
      <p className={isCacheDisabled ? 'parts-problem' : undefined}>
        {t(`parts.lun.battery${isCacheDisabled ? outage : 'Healthy'}`)}
      </p>
      {disks.map((disk) => (
        <Lun key={disk.id} {...props} disk={disk} />
      ))}
    </section>
  );
}

function Lun(props: LunListProps & { readonly disk: Disk }) {
  const { t } = useTranslation('room');
  const { world, disk, onRecreate } = props;
  const { number, sizeMb, unallocatedMb = 0 } = disk;
  const volume = volumeAccessPath(world, disk);
  const toGb = (mb: number) => formatNumber(mb / GIGABYTE_MB, mb % GIGABYTE_MB === 0 ? 0 : 1);
  return (
    <fieldset className="parts-set">
      <legend>{t('parts.diskNumber', { disk: number, size: toGb(sizeMb + unallocatedMb) })}</legend>
      <div className="parts-checks">
        <LunStatus world={world} disk={disk} />
        {volume !== '' && <span>{t('parts.lun.volume', { volume })}</span>}
        {unallocatedMb > 0 && (
          <span>
            <CodeText text={t('parts.lun.unallocated', { size: toGb(unallocatedMb) })} />
          </span>
        )}
      </div>
      <LunMask {...props} />
      <ExpandLun {...props} />
      {hasRaidSet(disk) && (
        <ActionButton
          aria-label={t('parts.lun.enableNamed', { disk: number })}
          isDisabled={getRaidState(world, disk) !== 'Failed'}
          onPress={() => props.onSet({ type: 'enableArrayDisk', disk: number })}
        >
          {t('parts.lun.enable')}
        </ActionButton>
      )}
      <ActionButton
        aria-label={t('parts.lun.recreateNamed', { disk: number })}
        onPress={() => onRecreate(number)}
      >
        {t('parts.lun.recreate')}
      </ActionButton>
    </fieldset>
  );
}

/** Shows the state of a LUN and, if its drives are simulated, the layout of its RAID set. */
function LunStatus({ world, disk }: { readonly world: World; readonly disk: Disk }) {
  const { t } = useTranslation('room');
  const status = disk.destroyed === true ? 'destroyed' : disk.broken ? 'failed' : 'healthy';
  const lunStatus = t(`parts.lun.status.${status}`);
  if (!hasRaidSet(disk))
    return <span className={disk.broken ? 'parts-problem' : undefined}>{lunStatus}</span>;
  const { level, driveGb, bays } = disk.raid;
  const state = getRaidState(world, disk);
  // A LUN can also fail for a reason that has nothing to do with its drives.
  const isRaidState = status === 'healthy' || (status === 'failed' && state === 'Failed');
  const rebuild = findRebuild(world, disk);
  return (
    <>
      <span className={disk.broken || state !== 'Ok' ? 'parts-problem' : undefined}>
        {isRaidState ? t('parts.lun.raidState', { state: t(`repair.raidState.${state}`) }) : lunStatus}
      </span>
      <span>{t('parts.lun.raid', { level, size: driveGb, bays: bays.join(', ') })}</span>
      {rebuild !== undefined && (
        <span>{t('parts.lun.rebuild', { progress: formatProgress(world, rebuild) })}</span>
      )}
    </>
  );
}

function ExpandLun({ disk: { number: disk }, onSet }: DeviceSectionProps & { readonly disk: Disk }) {
  const { t } = useTranslation('room');
  const [gigabytes, setGigabytes] = useState('10');
  return (
    <Form
      className="parts-inline"
      onSubmit={() => onSet({ type: 'growArrayDisk', disk, byMb: Number(gigabytes) * GIGABYTE_MB })}
    >
      <InputField
        label={t('parts.lun.addSpace')}
        isInline
        type="number"
        required
        min={1}
        max={9999}
        value={gigabytes}
        onChange={setGigabytes}
      />
      <ActionButton type="submit" aria-label={t('parts.lun.expandNamed', { disk })}>
        {t('parts.lun.expand')}
      </ActionButton>
    </Form>
  );
}

/** Confirms that a LUN is deleted and created again, and shows the engine's warnings (H-32). */
export function RecreateLunDialog(
  props: DeviceSectionProps & { readonly disk: number; readonly onClose: () => void },
) {
  const { t } = useTranslation('room');
  const { session, disk, onSet, onClose } = props;
  const command = { type: 'replaceArrayDisk', disk } as const;
  const result = session.query(command);
  const warnings = result.ok ? result.warnings.map((warning) => describeReason(warning, translate)) : [];
  return (
    <ConfirmDialog
      title={t('parts.lun.recreateTitle', { disk })}
      body={[t('parts.lun.recreateText'), ...warnings].join(' ')}
      confirm={t('parts.lun.recreate')}
      onCancel={onClose}
      onConfirm={() => {
        onClose();
        onSet(command);
      }}
    />
  );
}
