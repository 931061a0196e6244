# Lets Chromium's sandbox read the program's files; build/scripts/setup/windows-access.mjs says why.
!macro customInstall
  Push $0
  Push $1
  # The user may have chosen a folder that holds other files too. Only one that is named after the app is changed.
  StrLen $0 "\${APP_FILENAME}"
  StrCpy $1 "$INSTDIR" "" -$0
  ${If} $1 == "\${APP_FILENAME}"
    nsExec::ExecToLog '"$SYSDIR\icacls.exe" "$INSTDIR" /grant *S-1-15-2-1:(OI)(CI)(RX) *S-1-15-2-2:(OI)(CI)(RX)'
    Pop $0
  ${EndIf}
  Pop $1
  Pop $0
!macroend
