import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { courseRoutes } from '#api';
import type { ClassRecord } from '#classroom';
import type { ScormVersion } from '#lms';
import { TRANSFER_TIMEOUT_MS } from '../../../platform/api/api-request.ts';
import { RadioGroupField } from '../../../shell/controls/choice.tsx';
import { download } from '../../../shell/download.ts';
import { ApiFormDialog } from '../controls/form-controls.tsx';
import { useInstructorApi } from '../data/instructor-api.ts';

/** Downloads a course as a SCORM package. */
export function ScormDialog(props: { readonly course: ClassRecord; readonly onClose: () => void }) {
  const { t } = useTranslation('courses');
  const api = useInstructorApi();
  const [version, setVersion] = useState<ScormVersion>('2004');
  const [isCreating, setCreating] = useState(false);
  const { id, settings } = props.course;
  const create = async () => {
    setCreating(true);
    const response = await api(courseRoutes.exportScorm({ id, query: { version } }), TRANSFER_TIMEOUT_MS);
    setCreating(false);
    if (response.ok) download(`${settings.title} - SCORM ${version}.zip`, response.value);
    return response;
  };
  return (
    <ApiFormDialog
      title={t('scorm.title')}
      submitLabel={t('scorm.download')}
      onSubmit={create}
      onClose={props.onClose}
    >
      <p>{t('scorm.about')}</p>
      <RadioGroupField<ScormVersion>
        label={t('scorm.version')}
        options={[
          { id: '2004', label: t('scorm.recommended') },
          { id: '1.2', label: t('scorm.older') },
        ]}
        value={version}
        onChange={setVersion}
      />
      <p role="status">{isCreating && t('scorm.creating')}</p>
    </ApiFormDialog>
  );
}
