# CPack runs this to add the packages of the program's shared libraries as dependencies. CPack's
# built-in mechanism would start a process for each of the package's thousand files.
if(NOT CPACK_GENERATOR STREQUAL "DEB")
  return()
endif()
set(folder ${CPACK_PACKAGE_DIRECTORY}/_CPack_Packages/depends)
file(WRITE ${folder}/debian/control "Source: seedbed\n\nPackage: seedbed\nArchitecture: any\n")
execute_process(COMMAND dpkg-shlibdeps --ignore-missing-info -O -e${SEEDBED_PROGRAM} WORKING_DIRECTORY ${folder}
                OUTPUT_VARIABLE found ERROR_QUIET COMMAND_ERROR_IS_FATAL ANY)
string(REGEX REPLACE "^shlibs:Depends=|\n" "" found "${found}")
# The workload `http` loads libcurl and GMime when it runs.
set(CPACK_DEBIAN_PACKAGE_DEPENDS "${found}, libcurl4, libgmime-3.0-0")
