import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { describeReason } from '#content';
import { getExpressPrice, type PartKind, type World } from '#domain';
import {
  DELIVERY_MINUTES,
  findShippingHours,
  getSparesCart,
  listDeliveries,
  listParts,
  partKinds,
} from '#domain/selectors';
import { formatNumber, translate } from '#i18n';
import { getLevelActivity, type Session } from '#session';
import { formatSpan } from '../../../game/span-text.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { DialogBody, DialogCloseActions, ModalDialog, ModalForm } from '../../../shell/controls/dialog.tsx';
import { SelectField } from '../../../shell/controls/field.tsx';
import { openOrderDialog } from '../../rack-room/cart-store.ts';
import { submitWithFeedback } from '../../rack-room/hardware-commands.ts';
import { formatRemovedPart, formatSpare } from '../../rack-room/part-text.ts';
import { formatStockCount, listDriveSizes } from '../../rack-room/spare-choices.ts';
import './repair.css';

interface CartDialogProps {
  readonly session: Session;
  readonly world: World;
  readonly onClose: () => void;
}

/** Lists the new parts, the removed parts and any part that is on order. */
export function SparesCartDialog({ session, world, onClose }: CartDialogProps) {
  const { t } = useTranslation('room');
  const { stock, removed } = getSparesCart(world);
  const deliveries = listDeliveries(world).map(({ spare, endsAt }) =>
    t('repair.cart.onOrder', { part: formatSpare(spare), span: formatSpan(endsAt - world.now) }),
  );
  return (
    <ModalDialog title={t('repair.cart.title')} onClose={onClose}>
      <DialogBody isTextOnly>
        <CartSection
          title={t('repair.cart.stock')}
          items={stock.map((entry) => `${formatSpare(entry)}: ${formatStockCount(entry.left)}`)}
        />
        <CartSection title={t('repair.cart.removed')} items={removed.map(formatRemovedPart)} />
        {deliveries.length > 0 && <p className="app-text">{deliveries.join(' ')}</p>}
      </DialogBody>
      <DialogCloseActions onClose={onClose}>
        <ActionButton onPress={() => openOrderDialog(session)}>{t('repair.order.open')}</ActionButton>
      </DialogCloseActions>
    </ModalDialog>
  );
}

function CartSection({ title, items }: { readonly title: string; readonly items: readonly string[] }) {
  const { t } = useTranslation('room');
  return (
    <div className="cart-section">
      <h3 className="app-eyebrow">{title}</h3>
      {items.length === 0 ? (
        <p>{t('repair.cart.none')}</p>
      ) : (
        <ul aria-label={title}>
          {items.map((item) => (
            <li key={item}>{item}</li>
          ))}
        </ul>
      )}
    </div>
  );
}

/** Orders one of the kinds of part that the racks contain. */
export function OrderPartDialog({ session, world, onClose }: CartDialogProps) {
  const { t } = useTranslation('room');
  const installed = new Set(listParts(world).map((part) => part.kind));
  const kinds = partKinds.filter((one) => one === 'cable' || installed.has(one));
  const sizes = listDriveSizes(world);
  const [kind, setKind] = useState<PartKind>(kinds[0] ?? 'cable');
  const [sizeGb, setSizeGb] = useState(sizes[0] ?? 0);
  const command = { type: 'orderPart', kind, ...(kind === 'drive' && { sizeGb }) } as const;
  const ordered = listDeliveries(world).map(({ spare }) => formatSpare(spare));
  const hours = findShippingHours(world);
  const result = session.query(command);
  return (
    <ModalForm
      className="order-part"
      title={t('repair.order.open')}
      submitLabel={t('repair.order.submit')}
      isSubmitDisabled={!result.ok}
      onSubmit={() => {
        onClose();
        submitWithFeedback(session, command, () => t('repair.done.ordered', { part: formatSpare(command) }));
      }}
      onClose={onClose}
    >
      <p className="app-text">
        {hours === undefined
          ? t('repair.order.lead', { minutes: DELIVERY_MINUTES })
          : t('repair.order.shipping', { hours, minutes: DELIVERY_MINUTES })}
      </p>
      {ordered.length > 0 && (
        <p className="app-notice">{t('repair.order.pending', { parts: ordered.join(', ') })}</p>
      )}
      {getLevelActivity(session.level).hasFees && (
        <p className="app-text">
          {t('repair.order.price', { price: formatNumber(getExpressPrice(world, kind)) })}
        </p>
      )}
      <SelectField
        name="kind"
        label={t('repair.order.kind')}
        value={kind}
        options={kinds.map((id) => ({ id, label: formatSpare({ kind: id }) }))}
        onChange={setKind}
      />
      {kind === 'drive' && (
        <SelectField
          name="sizeGb"
          label={t('repair.order.size')}
          value={sizeGb}
          options={sizes.map((id) => ({ id, label: t('repair.size', { size: id }) }))}
          onChange={setSizeGb}
        />
      )}
      {!result.ok && <p className="app-notice">{describeReason(result, translate)}</p>}
    </ModalForm>
  );
}
