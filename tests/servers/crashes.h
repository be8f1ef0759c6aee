// A fixture that runs `seedbed crashes` on shell scripts.
#pragma once

#include <fmt/format.h>

#include "tests/servers/application.h"

namespace seedbed::testing {

class Crashes : public ApplicationTest {
 protected:
  static constexpr const char* kOnlyPower = "--skip failed-sync,full-disk,recovery,rerun,restart";

  Outcome in_folder(const std::string& arguments) const {
    std::filesystem::create_directories(folder_ / "project");
    Outcome outcome = shell(fmt::format("cd {} && HOME=$PWD/../home timeout 300 '{}' {}",
                                        folder_ / "project", binary(), arguments));
    std::istringstream words(outcome.out + outcome.err);
    outcome.out.clear();
    for (std::string word; words >> word;) outcome.out += word + " ";
    return outcome;
  }
  Outcome crashes(const std::string& setup, const std::string& work, const std::string& check,
                  const std::string& options = "") const {
    write("project/setup.sh", setup);
    write("project/run.sh", work);
    write("project/check.sh", check);
    return in_folder("crashes --setup '. ./setup.sh' --run '. ./run.sh' --check '. ./check.sh' " +
                     options);
  }
  Outcome replace(const std::string& work, const std::string& options) const {
    return crashes("echo old >f", work + " && echo done",
                   "read -r said; grep -qx new f || { [ ! $said ] && grep -qx old f; }", options);
  }
};

}  // namespace seedbed::testing
