import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { CheckBox, PropertySheet } from '#ui';
import { useManagerFormatters } from './manager-labels.ts';
import { createTreeLocation } from './tree-location.ts';

export interface OrganizationSheetProps {
  readonly showsAdminGroups: boolean;
  readonly onShow: (showsAdminGroups: boolean) => void;
  readonly onClose: () => void;
}

/** The organization's property sheet, which shows or hides administrative groups in this window. */
export function OrganizationSheet(props: OrganizationSheetProps): ReactNode {
  const { showsAdminGroups, onShow, onClose } = props;
  const { t } = useTranslation('consoles-esm');
  const [isShown, setShown] = useState(showsAdminGroups);
  const ok = () => {
    if (isShown !== showsAdminGroups) onShow(isShown);
    onClose();
  };
  return (
    <PropertySheet
      title={t('properties', { name: useManagerFormatters().place(createTreeLocation('root')) })}
      width={28}
      onOk={ok}
      onCancel={onClose}
      tabs={[
        {
          id: 'general',
          label: t('general'),
          content: (
            <CheckBox isChecked={isShown} onChange={setShown}>
              {t('adminGroups')}
            </CheckBox>
          ),
        },
      ]}
    />
  );
}
